package io.dbfs.cli.storage;

import io.dbfs.common.security.RecoveryKey;
import io.dbfs.server.encryption.RecoveryText;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Supplies the recovery key, which is never an argument, because other users can read those. */
public final class RecoveryKeyOption {
    @Option(
            names = "--recovery-key-file",
            paramLabel = "FILE",
            description = "A file that contains the recovery key of an encrypted system. Use `-` for standard input.")
    private @Nullable String file;

    /** Reads the key, if the option is given. */
    public Optional<RecoveryKey> read() throws IOException {
        return file == null ? Optional.empty() : Optional.of(RecoveryText.read(file));
    }
}
