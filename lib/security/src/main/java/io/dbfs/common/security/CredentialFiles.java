package io.dbfs.common.security;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Credentials in a directory, which are read again when they have changed: a renewed certificate needs no restart. Thread-safe.
 */
final class CredentialFiles implements Supplier<Credentials> {
    private static final Logger LOG = LoggerFactory.getLogger(CredentialFiles.class);
    private static final long CHECK_NANOS = Duration.ofSeconds(1).toNanos();

    private static final List<String> FILES = List.of(
            Credentials.KEY_FILE,
            Credentials.CHAIN_FILE,
            Credentials.AUTHORITIES_FILE,
            Credentials.REVOKED_FILE,
            Credentials.PLAIN_FILE);

    private final Path directory;
    private final Loader loader;
    private final LongSupplier nanoTime;
    private final AtomicLong checkedNanos;
    private volatile Version current;

    /** @param written when each file was written */
    private record Version(Credentials credentials, List<Long> written) {}

    /** Reads the files of a directory. */
    @FunctionalInterface
    interface Loader {
        Credentials load(Path directory) throws IOException;
    }

    /**
     * @param nanoTime a monotonic clock
     * @throws IOException if the credentials cannot be read
     */
    CredentialFiles(Path directory, Loader loader, LongSupplier nanoTime) throws IOException {
        this.directory = directory;
        this.loader = loader;
        this.nanoTime = nanoTime;
        List<Long> written = written();
        current = new Version(loader.load(directory), written);
        checkedNanos = new AtomicLong(nanoTime.getAsLong());
    }

    /** The credentials as they were at most a second ago, or the last ones that could be read. */
    @Override
    public Credentials get() {
        long now = nanoTime.getAsLong();
        long checked = checkedNanos.get();
        if (now - checked >= CHECK_NANOS && checkedNanos.compareAndSet(checked, now)) {
            readAgain();
        }
        return current.credentials();
    }

    private void readAgain() {
        try {
            List<Long> written = written();
            if (!written.equals(current.written())) {
                current = new Version(loader.load(directory), written);
                LOG.info("reloaded the certificates in {}", directory);
            }
        } catch (IOException e) {
            // Key and certificate are replaced one after the other; the next check finds both.
            LOG.warn("certificates in {} cannot be loaded yet: {}", directory, e.getMessage());
        }
    }

    /** When each file was written; 0 for a missing one. */
    private List<Long> written() {
        return FILES.stream()
                .map(file -> directory.resolve(file).toFile().lastModified())
                .toList();
    }
}
