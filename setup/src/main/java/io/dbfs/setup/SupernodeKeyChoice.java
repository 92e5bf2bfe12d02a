package io.dbfs.setup;

import io.dbfs.host.ServerUnit;
import io.dbfs.host.UnitUser;
import io.dbfs.server.encryption.LocalKey;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Where a new supernode process of an encrypted system gets its key. Without either, DBFS keeps it beside the certificates.
 *
 * @param file created if it does not exist
 */
public record SupernodeKeyChoice(
        @Nullable Path file, @Nullable String command) {
    boolean isGiven() {
        return file != null || command != null;
    }

    /** Returns the lines for the configuration file. */
    String yaml() {
        if (file != null) {
            return "key_file: " + NewDisk.yaml(file) + "\n";
        }
        return command == null ? "" : "key_command: '" + command.replace("'", "''") + "'\n";
    }

    /** Checks that the key is available, so that a mistake is reported before anything is written. */
    void prepare(ServiceFile supernode) throws IOException {
        if (file != null && supernode.unit().isPresent()) {
            ServerUnit.requireVisible("--key-file", file);
        }
        if (file != null) {
            var _ = new LocalKey(LocalKey.Kind.FILE, file.toString()).ensureKeys();
            if (supernode.unit().isPresent()) {
                UnitUser.give(file);
            }
        } else if (command != null) {
            var _ = new LocalKey(LocalKey.Kind.COMMAND, command).keys();
        }
    }
}
