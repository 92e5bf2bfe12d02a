package io.dbfs.setup.diagnostics;

import io.dbfs.daemon.process.User;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Tests whether a disk accepts a new file. It uses a child process, because a thread that hangs in I/O prevents the JVM from exiting. */
final class WriteProbe {
    private static final int TIMEOUT_SECONDS = 20;
    private static final String SCRIPT = "file=$(LC_ALL=C mktemp -p \"$0\" .dbfs-doctor.XXXXXX) && rm \"$file\"";

    private WriteProbe() {}

    /** Returns the problem, if there is one. Does nothing for users other than root, who may lack write permission. */
    static Optional<Diagnosis> run(Path directory) {
        if (!User.isRoot()) {
            return Optional.empty();
        }
        String subject = "disk " + directory;
        try {
            Process probe = new ProcessBuilder("sh", "-c", SCRIPT, directory.toString()).start();
            if (!probe.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                return Optional.of(Diagnosis.problem(
                        subject,
                        "no response to a write within " + TIMEOUT_SECONDS + " s",
                        "check the disk and the kernel log"));
            }
            if (probe.exitValue() == 0) {
                return Optional.empty();
            }
            String message = new String(probe.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
            String cause = message.substring(message.lastIndexOf(':') + 1).strip();
            return Optional.of(Diagnosis.problem(
                    subject,
                    "not writable: " + cause,
                    cause.startsWith("No space") ? "free up space" : "check the disk and the kernel log"));
        } catch (IOException e) {
            return Optional.of(Diagnosis.warning(subject, "not tested: " + e.getMessage(), "repeat the command"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of(Diagnosis.warning(subject, "not tested: interrupted", "repeat the command"));
        }
    }
}
