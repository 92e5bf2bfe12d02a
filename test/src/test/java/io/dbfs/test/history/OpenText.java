package io.dbfs.test.history;

import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.common.fs.HandleId;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * An open file as a text. In every second file a character takes {@link #LONG_UNIT_BYTES} equal bytes, so that short texts reach the storage
 * nodes. Offsets count characters.
 */
final class OpenText implements AutoCloseable {
    /** Texts are shorter than this. */
    static final int UNITS_MAX = 100;
    /** What a read returns for bytes that should be equal and are not; no program writes it. */
    private static final char TORN = '?';

    private static final int LONG_UNIT_BYTES = 20_000;
    private static final Lock WHOLE_FILE = new Lock(true, true, 0, Long.MAX_VALUE, 1);
    private static final ThreadLocal<byte[]> BUFFER =
            ThreadLocal.withInitial(() -> new byte[UNITS_MAX * LONG_UNIT_BYTES]);

    private final FileSystem fileSystem;
    private final InodeId inode;
    private final HandleId handle;
    private final int unit;

    OpenText(FileSystem fileSystem, String file, int flags) {
        this.fileSystem = fileSystem;
        this.inode = SharedNames.inode(file);
        this.handle = fileSystem.open(Caller.ROOT, inode, flags).handle();
        this.unit = unitBytes(file);
    }

    static int unitBytes(String file) {
        return SharedNames.inode(file).value() % 2 == 0 ? LONG_UNIT_BYTES : 1;
    }

    void write(long offset, String text) {
        byte[] bytes = new byte[text.length() * unit];
        for (int i = 0; i < text.length(); i++) {
            Arrays.fill(bytes, i * unit, (i + 1) * unit, (byte) text.charAt(i));
        }
        fileSystem.write(Caller.ROOT, inode, handle, offset * unit, ByteBuffer.wrap(bytes));
    }

    /** One character, from a file with the same unit: a longer clone may take several commits. False beyond the source's end. */
    boolean cloneFrom(OpenText source, long from, long to) {
        return fileSystem.copyRange(Caller.ROOT, source.at(from), at(to), unit) > 0;
    }

    private FileSystem.FileRange at(long offset) {
        return new FileSystem.FileRange(inode, handle, offset * unit);
    }

    void commit(boolean syncs) {
        if (syncs) {
            fileSystem.fsync(inode, handle, false);
        }
        fileSystem.flush(inode, handle);
    }

    /** The whole text, in one read, which must be of one version. */
    String read() {
        ByteBuffer target = ByteBuffer.wrap(BUFFER.get(), 0, UNITS_MAX * unit);
        int count = fileSystem.read(inode, handle, 0, target);
        if (!target.hasRemaining()) {
            throw new IllegalStateException("the text is too long (expected: < " + UNITS_MAX + " characters)");
        }
        return text(BUFFER.get(), count);
    }

    private String text(byte[] bytes, int count) {
        StringBuilder text = new StringBuilder();
        for (int from = 0; from < count; from += unit) {
            byte first = bytes[from];
            boolean isWhole = from + unit <= count;
            for (int i = from; isWhole && i < from + unit; i++) {
                isWhole = bytes[i] == first;
            }
            text.append(isWhole ? (char) first : TORN);
        }
        return text.toString();
    }

    void lock() {
        fileSystem
                .lock(new LockOwner(inode, handle, 1), WHOLE_FILE, false)
                .ask(Caller.ROOT)
                .join();
    }

    void unlock() {
        fileSystem.unlock(new LockOwner(inode, handle, 1), WHOLE_FILE);
    }

    @Override
    public void close() {
        fileSystem.release(inode, handle);
    }
}
