package io.dbfs.s3.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.s3.protocol.ByteRange;
import io.dbfs.s3.protocol.ContentHasher;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes the MD5s of files that were written through a mount, and caches them by ETag. They are not stored with the files, because
 * backup programs and watches would take that for a change. Thread-safe.
 */
public final class ComputedMd5s {
    /** Clients repeat a request only a few times, which must suffice to read the file. */
    private static final long HASHED_BYTES_MAX = 4L << 30;
    /** Proxies commonly wait 30 or 60 s for a reply. */
    private static final Duration REQUEST_TIME_MAX = Duration.ofSeconds(20);

    private static final int BUFFER_BYTES = 256 << 10;
    private static final long MEDIUM_BYTES_MIN = 1 << 20;
    private static final long LARGE_BYTES_MIN = 64 << 20;
    private static final int HEAP_PER_ENTRY = 256;
    private static final int UNFINISHED_MAX = 1024;

    private final LongSupplier nanoTime;
    private final Cache<String, Computation> unfinished = newCache(UNFINISHED_MAX);
    // Each size class has its own cache, so that many small files cannot evict those that are expensive to read again.
    private final Cache<String, String> small;
    private final Cache<String, String> medium;
    private final Cache<String, String> large;

    /** @param heapBytes the memory for cached results */
    public ComputedMd5s(long heapBytes, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        long entries = heapBytes / HEAP_PER_ENTRY / 3;
        small = newCache(entries);
        medium = newCache(entries);
        large = newCache(entries);
    }

    private static <V> Cache<String, V> newCache(long entries) {
        return Caffeine.newBuilder()
                .maximumSize(entries)
                .executor(Runnable::run)
                .build();
    }

    private Cache<String, String> cacheOf(StoredObject object) {
        long size = object.record().getSize();
        return size < MEDIUM_BYTES_MIN ? small : size < LARGE_BYTES_MIN ? medium : large;
    }

    /** Returns the MD5 in hexadecimal digits if it is known. */
    public Optional<String> cached(StoredObject object) {
        return Optional.ofNullable(cacheOf(object).getIfPresent(object.record().getEtag()));
    }

    /**
     * As {@link #cached}, but reads the file if necessary. A file that is too large or is being written has no MD5.
     *
     * @throws S3Exception SlowDown if the time of one request does not suffice; the next call continues the computation
     */
    public Optional<String> compute(StoredObject object) {
        Optional<String> known = cached(object);
        if (known.isPresent() || object.record().getSize() > HASHED_BYTES_MAX) {
            return known;
        }
        String etag = object.record().getEtag();
        long deadlineNanos = nanoTime.getAsLong() + REQUEST_TIME_MAX.toNanos();
        try {
            String md5 = unfinished.get(etag, absent -> new Computation()).finish(object, deadlineNanos);
            cacheOf(object).put(etag, md5);
            unfinished.invalidate(etag);
            return Optional.of(md5);
        } catch (S3Exception e) {
            if (!object.hasChanged()) {
                throw e;
            }
            unfinished.invalidate(etag);
            return Optional.empty();
        }
    }

    /** Shared by all requests for the same contents, so that each byte is read once. */
    private final class Computation {
        private final ContentHasher hasher = new ContentHasher(Optional.empty());
        private final Lock lock = new ReentrantLock();
        private long hashedBytes;
        private @Nullable String md5;

        String finish(StoredObject object, long deadlineNanos) {
            if (!tryLock(deadlineNanos)) {
                throw incomplete();
            }
            try {
                if (md5 == null) {
                    md5 = hashRest(object, deadlineNanos);
                }
                return md5;
            } finally {
                lock.unlock();
            }
        }

        private boolean tryLock(long deadlineNanos) {
            try {
                return lock.tryLock() || lock.tryLock(deadlineNanos - nanoTime.getAsLong(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }

        private String hashRest(StoredObject object, long deadlineNanos) {
            ByteRange rest = new ByteRange(hashedBytes, object.record().getSize() - hashedBytes);
            byte[] buffer = new byte[(int) Math.min(BUFFER_BYTES, rest.length())];
            object.read(rest, ByteBuffer.wrap(buffer), piece -> {
                hasher.update(buffer, piece.remaining());
                hashedBytes += piece.remaining();
                if (hashedBytes < rest.end() && nanoTime.getAsLong() - deadlineNanos > 0) {
                    throw incomplete();
                }
            });
            return hasher.finish().getEtag();
        }
    }

    private static S3Exception incomplete() {
        return new S3Exception(S3Error.SLOW_DOWN, "the MD5 of the file is not complete yet; repeat the request");
    }
}
