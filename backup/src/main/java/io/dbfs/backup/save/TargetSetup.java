package io.dbfs.backup.save;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.tree.SystemTree;
import io.dbfs.backup.restic.Cancellation;
import io.dbfs.backup.restic.Repository;
import io.dbfs.backup.restic.RepositoryAccess;
import io.dbfs.backup.restic.Selection;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.text.Quoting;
import io.dbfs.host.SystemFinder;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.BackupTarget;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.RepositorySecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Adds and changes targets, after checking that they work. */
public record TargetSetup(AdminClient admin, Cancellation cancellation) {
    /**
     * Adds a target, and creates its repository if there is none.
     *
     * @param given has an empty password if a new one is wanted
     * @param newPassword receives the new password as soon as a repository has it, so that no later failure can lose it
     */
    public void add(BackupTarget target, RepositorySecrets given, Consumer<String> newPassword) throws IOException {
        if (admin.statusFromLeader().getFeatureLevel() < FeatureLevel.RELEASE_0_4) {
            throw CommandFailure.failed("content backups require a finalized upgrade: dbfs upgrade finalize");
        }
        boolean generates = given.getPassword().isEmpty();
        RepositorySecrets secrets = generates
                ? given.toBuilder().setPassword(RepositoryAccess.newPassword()).build()
                : given;
        admin.backupTargets().requireAddable(target, secrets);
        requireDirectories(target);
        Repository repository = Repository.of(target, secrets, cancellation);
        if (target.getRepository().startsWith("/")) {
            requireSuitable(Path.of(target.getRepository()));
        }
        if (repository.probe() == Repository.State.MISSING) {
            repository.create();
            if (generates) {
                newPassword.accept(secrets.getPassword());
            }
        } else if (generates) {
            throw CommandFailure.failed("the repository " + target.getRepository()
                    + " already exists; give its password with --password-file");
        } else {
            repository.open();
            repository.requireWritable();
        }
        admin.backupTargets().add(target, secrets);
    }

    /** Replaces the settings of a target. The repository is only contacted if the secrets change. */
    public void change(BackupTarget target, UnaryOperator<RepositorySecrets> change) throws IOException {
        BackupTarget previous = admin.backupTargets().get(target.getName()).getTarget();
        if (!previous.getPathsList().equals(target.getPathsList())
                || !previous.getExcludesList().equals(target.getExcludesList())) {
            requireDirectories(target);
        }
        RepositorySecrets stored = admin.backupTargets().secrets(target.getName());
        RepositorySecrets secrets = change.apply(stored);
        if (!secrets.equals(stored)) {
            Repository.of(target, secrets, cancellation).open();
        }
        admin.backupTargets().replace(target, secrets);
    }

    private void requireDirectories(BackupTarget target) {
        for (String path : new Selection(target.getPathsList(), target.getExcludesList()).paths()) {
            if (SystemTree.find(admin.access(), path).getType() != InodeType.DIRECTORY) {
                throw CommandFailure.usage("--path: " + Quoting.name(path) + " (expected: a directory)");
            }
        }
    }

    private void requireSuitable(Path directory) throws IOException {
        Path existing = directory;
        while (!Files.exists(existing)) {
            existing = Objects.requireNonNull(existing.getParent());
        }
        List<String> mounted = SystemFinder.supernodesOfPaths(
                        List.of(existing.toRealPath().toString()))
                .orElse(List.of());
        if (admin.statusFromLeader().getSupernodesList().stream().anyMatch(own -> mounted.contains(own.getAddress()))) {
            throw CommandFailure.usage(
                    directory + " is inside the system that it should protect; choose a repository on other hardware");
        }
        if (existing.equals(directory) && !Files.exists(directory.resolve("config"))) {
            try (Stream<Path> entries = Files.list(directory)) {
                if (entries.anyMatch(entry -> !entry.endsWith("lost+found"))) {
                    throw CommandFailure.usage(directory
                            + " contains other files; choose a new or empty directory, or a restic repository");
                }
            }
        }
    }
}
