package io.dbfs.services.file;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;

/**
 * An open file that is buffered completely in a local temporary file. Writes are forwarded by {@link #flush}, and the
 * first read fetches everything from its offset to the end. It is either written or read, sequentially.
 */
final class StoredFile extends FileAccess {
    private static final int PIECE_BYTES = 1 << 20;

    private final FileChannel stored;
    /** The file offset of the first stored byte, or -1 if nothing is stored. */
    private long from = -1;

    StoredFile(FileAccess file) {
        super(file);
        try {
            stored = FileChannel.open(Files.createTempFile("dbfs-transfer-", null), READ, WRITE, DELETE_ON_CLOSE);
        } catch (IOException e) {
            file.close();
            throw failure(e);
        }
    }

    private static FsException failure(IOException e) {
        return new FsException(Errno.EIO, "the gateway's temporary file: " + e);
    }

    @Override
    public void write(long offset, ByteBuffer source) {
        if (from < 0) {
            from = offset;
        }
        try {
            store(offset, source);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private void store(long offset, ByteBuffer source) throws IOException {
        for (long at = offset - from; source.hasRemaining(); ) {
            at += stored.write(source, at);
        }
    }

    @Override
    void flush() {
        try {
            ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
            for (long at = 0; stored.read(piece, at) > 0; piece.clear()) {
                Cancellation.check();
                int bytes = piece.flip().remaining();
                super.write(from + at, piece);
                at += bytes;
            }
            stored.truncate(0);
            from = -1;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public void sync() {
        flush();
        super.sync();
    }

    @Override
    public int read(long offset, ByteBuffer target) {
        try {
            if (from < 0) {
                fetch(offset);
            }
            int before = target.position();
            long at = offset - from;
            for (int read = 0; read >= 0 && target.hasRemaining(); at += read) {
                read = stored.read(target, at);
            }
            return target.position() - before;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private void fetch(long offset) throws IOException {
        from = offset;
        ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
        for (long at = offset; super.read(at, piece) > 0; piece.clear()) {
            Cancellation.check();
            int bytes = piece.flip().remaining();
            store(at, piece);
            at += bytes;
        }
    }

    @Override
    public void close() {
        super.close();
        try {
            stored.close();
        } catch (IOException e) {
            throw failure(e);
        }
    }
}
