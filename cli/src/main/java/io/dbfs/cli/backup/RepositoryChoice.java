package io.dbfs.cli.backup;

import io.dbfs.admin.tree.BackupTargetAdmin;
import io.dbfs.backup.restic.Cancellation;
import io.dbfs.backup.restic.Catalog;
import io.dbfs.backup.restic.Repository;
import io.dbfs.backup.restic.RepositoryAccess;
import io.dbfs.cli.base.SystemChoice;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.proto.RepositorySecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Selects a repository by the name of a target, or by its location, which needs no running system. */
final class RepositoryChoice {
    @Parameters(
            index = "0",
            paramLabel = "TARGET",
            description = "The name of a target, or the location of a repository together with --password-file.")
    private String target;

    @Mixin
    private SecretOptions secrets;

    Repository open(SystemChoice system, Cancellation cancellation) throws IOException {
        Repository repository;
        if (isName()) {
            BackupTargetAdmin targets = system.admin().backupTargets();
            repository = Repository.of(
                    targets.get(target).getTarget(), secrets.applyTo(targets.secrets(target)), cancellation);
        } else {
            RepositoryAccess access = new RepositoryAccess(
                    RepositoryAccess.locate(target), secrets.applyTo(RepositorySecrets.getDefaultInstance()));
            if (access.secrets().getPassword().isEmpty()) {
                throw CommandFailure.usage(
                        "the repository " + access + " needs its password; give it with --password-file");
            }
            repository = Repository.readOnly(access, cancellation);
        }
        repository.open();
        return repository;
    }

    /** Returns the name under which this system stores the backups of the target, if a target was named. */
    Optional<String> source(SystemChoice system) {
        return isName()
                ? Optional.of(Catalog.source(system.admin().statusFromLeader().getSystemId(), target))
                : Optional.empty();
    }

    private boolean isName() {
        return PeerIdentity.isName(target) && !(secrets.hasPassword() && Files.exists(Path.of(target, "config")));
    }
}
