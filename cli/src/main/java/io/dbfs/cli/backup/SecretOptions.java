package io.dbfs.cli.backup;

import io.dbfs.backup.restic.RepositoryAccess;
import io.dbfs.common.CommandFailure;
import io.dbfs.host.CommandError;
import io.dbfs.proto.RepositorySecrets;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name the files with the secrets of a repository, which never appear on a command line. */
final class SecretOptions {
    @Option(names = "--password-file", paramLabel = "FILE", description = "A file with the password of the repository.")
    private @Nullable Path passwordFile;

    @Option(
            names = "--env-file",
            paramLabel = "FILE",
            description =
                    "A file with lines NAME=VALUE for restic, such as `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`.")
    private @Nullable Path environmentFile;

    /** Replaces the secrets for which a file was given. */
    RepositorySecrets applyTo(RepositorySecrets stored) {
        RepositorySecrets.Builder secrets = stored.toBuilder();
        try {
            if (passwordFile != null) {
                secrets.setPassword(RepositoryAccess.readPassword(passwordFile));
            }
            if (environmentFile != null) {
                secrets.clearEnvironment().putAllEnvironment(RepositoryAccess.readVariables(environmentFile));
            }
        } catch (IOException e) {
            throw CommandFailure.usage(CommandError.about(e).line());
        }
        return secrets.build();
    }

    boolean hasPassword() {
        return passwordFile != null;
    }
}
