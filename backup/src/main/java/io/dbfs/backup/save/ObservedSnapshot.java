package io.dbfs.backup.save;

import com.google.common.hash.BloomFilter;
import com.google.common.hash.Funnels;
import com.google.protobuf.ByteString;
import io.dbfs.backup.restic.Cancellation;
import io.dbfs.backup.restic.FilesUpload;
import io.dbfs.common.AbsolutePaths;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.DirectorySink;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.common.fs.HandleId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The snapshot as restic sees it. It notes the inodes that restic cannot store exactly, and all failed reads, because restic ignores
 * some of them. Thread-safe.
 */
final class ObservedSnapshot extends ForwardingFileSystem {
    /** If a cluster is down, every file would otherwise wait for its own timeout. */
    private static final int SLOW_FAILURES_MAX = 16;

    private static final long SLOW_NANOS = Duration.ofSeconds(10).toNanos();

    /** With more irregular inodes than this, the scan needs more requests, but not more memory. */
    private static final int IRREGULAR_EXPECTED = 1_000_000;

    private final boolean isRoot;
    private final Cancellation cancellation;
    private final BloomFilter<Long> irregular = BloomFilter.create(Funnels.longFunnel(), IRREGULAR_EXPECTED);
    private final Map<InodeId, String> failures = new ConcurrentHashMap<>();
    private final AtomicInteger slowFailures = new AtomicInteger();
    private volatile boolean hasPrivilegedXattrs;

    ObservedSnapshot(FileSystem snapshot, boolean isRoot, Cancellation cancellation) {
        super(snapshot);
        this.isRoot = isRoot;
        this.cancellation = cancellation;
    }

    /** Whether an inode may have a link target that is not UTF-8, or extended attributes that are hidden from restic. */
    boolean mayBeIrregular(InodeId inode) {
        return irregular.mightContain(inode.value());
    }

    Optional<String> failure(InodeId inode) {
        return Optional.ofNullable(failures.get(inode));
    }

    /** Whether restic has stored extended attributes that only root can set. */
    boolean hasPrivilegedXattrs() {
        return hasPrivilegedXattrs;
    }

    /** restic changes names that are not UTF-8, and the mount of an ordinary user passes only the namespace "user". */
    boolean hides(byte[] xattr) {
        return !ByteString.copyFrom(xattr).isValidUtf8() || (!isRoot && isPrivileged(xattr));
    }

    private static boolean isPrivileged(byte[] xattr) {
        return !new String(xattr, StandardCharsets.ISO_8859_1).startsWith("user.");
    }

    @Override
    public List<byte[]> listXattrs(Caller caller, InodeId inode) {
        List<byte[]> shown = new ArrayList<>();
        for (byte[] name : observe(inode, () -> super.listXattrs(caller, inode))) {
            if (hides(name)) {
                irregular.put(inode.value());
            } else {
                shown.add(name);
                if (isPrivileged(name)) {
                    hasPrivilegedXattrs = true;
                }
            }
        }
        return shown;
    }

    @Override
    public byte[] getXattr(Caller caller, InodeId inode, byte[] name) {
        return observe(inode, () -> super.getXattr(caller, inode, name));
    }

    @Override
    public byte[] readLink(Caller caller, InodeId inode) {
        byte[] target = observe(inode, () -> super.readLink(caller, inode));
        if (ByteString.copyFrom(target).isValidUtf8()) {
            return target;
        }
        irregular.put(inode.value());
        // restic 0.14 replaces each invalid byte with three, and could not restore a target that has become too long.
        return Arrays.copyOf(target, Math.min(target.length, AbsolutePaths.BYTES_MAX / 3));
    }

    @Override
    public Entry lookup(Caller caller, InodeId parent, Name name) {
        return observe(parent, () -> super.lookup(caller, parent, name));
    }

    @Override
    public void readDirectory(Caller caller, InodeId directory, HandleId handle, long cookie, DirectorySink sink) {
        DirectorySink _ = observe(directory, () -> {
            super.readDirectory(caller, directory, handle, cookie, sink);
            return sink;
        });
    }

    @Override
    public Opened open(Caller caller, InodeId inode, int flags) {
        return observe(inode, () -> super.open(caller, inode, flags));
    }

    @Override
    public int read(InodeId inode, HandleId handle, long offset, ByteBuffer target) {
        return observe(inode, () -> super.read(inode, handle, offset, target));
    }

    /** After this reply, the kernel no longer sends a request for each close. */
    @Override
    public void flush(InodeId inode, HandleId handle) {
        throw new FsException(Errno.ENOSYS);
    }

    @Override
    public boolean keepsLocks() {
        return false;
    }

    private <T> T observe(InodeId inode, Supplier<T> call) {
        long began = System.nanoTime();
        try {
            return call.get();
        } catch (FsException failure) {
            if (failure.errno() == Errno.ESTALE) {
                cancellation.cancel(
                        "the snapshot of this backup was deleted, or has expired for lack of space; run the backup again");
            } else if (System.nanoTime() - began > SLOW_NANOS && slowFailures.incrementAndGet() > SLOW_FAILURES_MAX) {
                cancellation.cancel("the files cannot be read: " + failure.explanation() + "; see: dbfs health");
            }
            if (failure.errno() != Errno.ENODATA
                    && failure.errno() != Errno.ENOENT
                    && failures.size() <= FilesUpload.UNREADABLE_MAX) {
                failures.put(inode, failure.explanation());
            }
            throw failure;
        }
    }
}
