package io.dbfs.services.file;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import java.util.Optional;

/**
 * Caches whole downloaded files by the version of their contents. A download opens its file to learn the current
 * version, and uses the cached bytes if they match. Data that running downloads collect counts against the limit.
 * Thread-safe.
 */
public final class DownloadCache {
    /** A file takes at most this share of the cache. */
    private static final int FILE_SHARE = 4;

    /** Running downloads take at most this share from the complete files, which are certain to be of use. */
    private static final int COLLECTED_SHARE = 2;

    private final long bytesMax;
    private final long fileBytesMax;
    private final Cache<InodeId, Entry> files;

    @GuardedBy("this")
    private long reservedBytes;

    /** @param bytesMax of all files, those included that are being downloaded; 0: nothing is cached */
    public DownloadCache(long bytesMax) {
        this.bytesMax = bytesMax;
        fileBytesMax = bytesMax / FILE_SHARE;
        files = Caffeine.newBuilder()
                .maximumWeight(bytesMax)
                .weigher((InodeId inode, Entry entry) -> entry.bytes.size())
                .executor(Runnable::run)
                .build();
    }

    private record Entry(long version, ByteString bytes) {}

    /** The file's bytes, if they are cached as of this version. */
    Optional<ByteString> get(InodeId inode, long version) {
        return Optional.ofNullable(files.getIfPresent(inode))
                .filter(entry -> entry.version == version)
                .map(Entry::bytes);
    }

    /**
     * Makes room for a file of this size that is going to be collected; {@link #release} gives it back.
     *
     * @return false if the file is too large or empty, or other downloads have the room: it is not to be cached
     */
    synchronized boolean reserve(long sizeBytes) {
        if (sizeBytes <= 0 || sizeBytes > fileBytesMax || sizeBytes > bytesMax / COLLECTED_SHARE - reservedBytes) {
            return false;
        }
        setReserved(reservedBytes + sizeBytes);
        return true;
    }

    synchronized void release(long sizeBytes) {
        setReserved(reservedBytes - sizeBytes);
    }

    @GuardedBy("this")
    private void setReserved(long bytes) {
        reservedBytes = bytes;
        files.policy().eviction().orElseThrow().setMaximum(bytesMax - bytes);
    }

    void put(InodeId inode, long version, ByteString bytes) {
        files.put(inode, new Entry(version, bytes));
    }

    /** Returns the memory that cached files and running downloads use. */
    public synchronized long bytes() {
        return reservedBytes
                + files.asMap().values().stream()
                        .mapToLong(entry -> entry.bytes.size())
                        .sum();
    }
}
