package io.dbfs.server.encryption;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.security.RecoveryKey;
import io.dbfs.common.text.Quoting;
import io.dbfs.common.text.UserText;
import io.dbfs.host.StandardStreams;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;

/** Shows and reads recovery keys. */
public final class RecoveryText {
    /** The warning that is shown after existing data has been encrypted. */
    public static final String OLD_PLAINTEXT =
            "The old plaintext stays in the free space of each disk until it is overwritten, and earlier backups are not encrypted.";

    private static final int FILE_BYTES_MAX = 64 << 10;

    private RecoveryText() {}

    /** Prints a new key. Callers do this before they use it, so that a failure cannot lose it. */
    public static void print(RecoveryKey key, PrintWriter out) {
        out.println(
                "This is the recovery key " + RecoveryKey.fingerprint(key.publicKey()) + ". It is shown only once:");
        out.println();
        out.println("  " + key.text());
        out.println();
        out.println(
                "Keep it away from these hosts. Without it, backups cannot be restored and a lost key cannot be replaced.");
        if (out.checkError()) {
            throw CommandFailure.failed("the recovery key could not be written to standard output, so it was not used");
        }
    }

    /** Reads a key from a file, or from standard input for {@code -}. */
    public static RecoveryKey read(String file) throws IOException {
        if (file.regionMatches(true, 0, "DBFS2-", 0, "DBFS2-".length())) {
            throw CommandFailure.usage(
                    "--recovery-key-file: this is the key itself, which other users could see (expected: a file, or - for standard input)");
        }
        try (InputStream in = StandardStreams.open(file)) {
            return RecoveryKey.parse(UserText.decode(in.readNBytes(FILE_BYTES_MAX)));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(Quoting.name(file) + ": " + e.getMessage());
        }
    }
}
