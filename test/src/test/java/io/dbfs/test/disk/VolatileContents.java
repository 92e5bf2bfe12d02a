package io.dbfs.test.disk;

import com.google.protobuf.ByteString;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Keeps the contents that the files of a filesystem had at their last fsync, as far as they have changed. Not thread-safe. */
final class VolatileContents {
    static final int PAGE_BYTES = 4096;
    private static final int READ_WRITE = 02;
    private static final ByteString ZEROS = ByteString.copyFrom(new byte[PAGE_BYTES]);

    private final FileSystem disk;
    private final Map<InodeId, Pages> synced = new HashMap<>();
    /** Caches the current contents, so that images share the files that have not changed between them. */
    private final Map<InodeId, Pages> current = new HashMap<>();

    /** The size of a file and some of its pages, by offset. */
    record Pages(long sizeBytes, Map<Long, ByteString> pages) {}

    VolatileContents(FileSystem disk) {
        this.disk = disk;
    }

    /** Must be called before a range of a file changes. */
    void beforeChange(InodeId inode, long offset, long length) {
        current.remove(inode);
        Pages old = synced.computeIfAbsent(inode, first -> new Pages(size(inode), new TreeMap<>()));
        long end = Math.min(offset + length, old.sizeBytes());
        for (long start = offset - offset % PAGE_BYTES; start < end; start += PAGE_BYTES) {
            old.pages().computeIfAbsent(start, at -> read(inode, at, old.sizeBytes()));
        }
    }

    /** Discards the old contents of a file that was synced or deleted. */
    void forget(InodeId inode) {
        synced.remove(inode);
        current.remove(inode);
    }

    /** Reverts all or some of the unsynced changes of a file. */
    void losePower(InodeId inode, RandomGenerator random) {
        if (!synced.containsKey(inode)) {
            return;
        }
        Pages reverted = reverted(inode, random);
        var _ = disk.setAttributes(
                Caller.ROOT, inode, Optional.empty(), AttributeChange.NONE.withSizeBytes(reverted.sizeBytes()));
        HandleId handle = disk.open(Caller.ROOT, inode, READ_WRITE).handle();
        reverted.pages()
                .forEach((at, bytes) -> disk.writePages(Caller.ROOT, inode, handle, at, bytes.asReadOnlyByteBuffer()));
        disk.release(inode, handle);
        forget(inode);
    }

    /** Returns the contents that {@link #losePower} would leave, without the pages of zeros. */
    Pages surviving(InodeId inode, RandomGenerator random) {
        Pages reverted = reverted(inode, random);
        Map<Long, ByteString> pages =
                new TreeMap<>(current.computeIfAbsent(inode, this::readAll).pages());
        pages.putAll(reverted.pages());
        pages.entrySet()
                .removeIf(page ->
                        page.getKey() >= reverted.sizeBytes() || page.getValue().equals(ZEROS));
        return new Pages(reverted.sizeBytes(), pages);
    }

    /** Chooses the size after a power loss, and the pages that get their old contents back. */
    private Pages reverted(InodeId inode, RandomGenerator random) {
        long size = size(inode);
        Pages old = synced.get(inode);
        if (old == null) {
            return new Pages(size, Map.of());
        }
        if (size < old.sizeBytes() || random.nextBoolean()) {
            return old;
        }
        Map<Long, ByteString> pages = new TreeMap<>(old.pages());
        long firstNew = (old.sizeBytes() + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES;
        for (long at = firstNew; at < size; at += PAGE_BYTES) {
            pages.put(at, ZEROS.substring(0, (int) Math.min(PAGE_BYTES, size - at)));
        }
        pages.keySet().removeIf(written -> !random.nextBoolean());
        return new Pages(size, pages);
    }

    private Pages readAll(InodeId inode) {
        Pages all = new Pages(size(inode), new TreeMap<>());
        for (long at = 0; at < all.sizeBytes(); at += PAGE_BYTES) {
            ByteString page = read(inode, at, all.sizeBytes());
            if (!page.equals(ZEROS)) {
                all.pages().put(at, page);
            }
        }
        return all;
    }

    private ByteString read(InodeId inode, long offset, long sizeBytes) {
        byte[] bytes = new byte[(int) Math.min(PAGE_BYTES, sizeBytes - offset)];
        HandleId handle = disk.open(Caller.ROOT, inode, 0).handle();
        var _ = disk.read(inode, handle, offset, ByteBuffer.wrap(bytes));
        disk.release(inode, handle);
        return ByteString.copyFrom(bytes);
    }

    private long size(InodeId inode) {
        return disk.getAttributes(Caller.ROOT, inode, Optional.empty()).sizeBytes();
    }
}
