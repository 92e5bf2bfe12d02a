package io.dbfs.cluster.node;

import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.DurableFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/** Detects a disk that is unmounted, rejects writes or hangs. One thread runs the checks, and any thread may ask for the result. */
final class DiskProbe {
    private static final String FILE = "PROBE";
    private static final String NOT_RESPONDING = "the disk is not responding";
    private static final int CHECKS_PER_WRITE = 5;

    /** These errors do not indicate a failed disk. The JDK reports them only by the operating system's message. */
    private static final Pattern SHORTAGE = Pattern.compile("No space left|quota exceeded|Too many open files");

    private final Duration timeout;
    private final LongSupplier nanoTime;
    private volatile OptionalLong runningSince = OptionalLong.empty();
    private volatile Optional<String> failure = Optional.empty();
    private long checks;

    /** An access to the disk. */
    @FunctionalInterface
    interface Access {
        void run() throws IOException;
    }

    DiskProbe(Duration timeout, LongSupplier nanoTime) {
        this.timeout = timeout;
        this.nanoTime = nanoTime;
    }

    static DiskProbe of(LeaderSettings settings) {
        return new DiskProbe(settings.deadAfter().dividedBy(2), System::nanoTime);
    }

    /** Returns why the disk is out of service, if it is. Does not access the disk. */
    Optional<String> fault() {
        return isOverdue() ? Optional.of(NOT_RESPONDING) : failure;
    }

    private boolean isOverdue() {
        OptionalLong since = runningSince;
        return since.isPresent() && nanoTime.getAsLong() - since.getAsLong() > timeout.toNanos();
    }

    boolean inService() {
        return fault().isEmpty();
    }

    /** Takes the disk out of service until a check succeeds. */
    void fail(String cause) {
        failure = Optional.of(cause);
    }

    /** Checks that an open data directory is still mounted. Every few calls, and after a failure, it also syncs a new file. */
    void check(Path data) throws IOException {
        watch(() -> {
            DataDirectory.requireMounted(data);
            if (checks++ % CHECKS_PER_WRITE == 0 || failure.isPresent()) {
                write(data.resolve(NodeDirectories.CHUNKS).resolve(FILE));
            }
        });
        failure = Optional.empty();
    }

    /** Runs an access that a working disk completes quickly. One that completes too late counts as a failure. */
    void watch(Access access) throws IOException {
        runningSince = OptionalLong.of(nanoTime.getAsLong());
        try {
            access.run();
            if (isOverdue()) {
                throw new IOException(NOT_RESPONDING);
            }
        } catch (IOException e) {
            fail(describe(e));
            throw e;
        } finally {
            runningSince = OptionalLong.empty();
        }
    }

    private static void write(Path file) throws IOException {
        try {
            Files.writeString(file, FILE);
            DurableFiles.sync(file);
            Files.delete(file);
        } catch (IOException e) {
            if (!SHORTAGE.matcher(String.valueOf(e.getMessage())).find()) {
                throw e;
            }
        }
    }

    static String describe(Exception failure) {
        if (failure instanceof AccessDeniedException) {
            return failure.getMessage() + ": permission denied";
        }
        return failure instanceof NoSuchFileException
                ? failure.getMessage() + " does not exist"
                : Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    }
}
