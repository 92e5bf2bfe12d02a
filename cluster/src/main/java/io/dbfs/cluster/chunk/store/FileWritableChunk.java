package io.dbfs.cluster.chunk.store;

import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.rpc.bulk.BlockChecksums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A chunk being written to a temporary file. */
final class FileWritableChunk implements WritableChunk {
    private static final Logger LOG = LoggerFactory.getLogger(FileWritableChunk.class);
    private static final int FIRST_CHECKSUMS = 128;

    /** Receives the progress of a writable chunk: written bytes, then exactly one successful seal or drop. */
    interface Progress {
        void wrote(int bytes);

        /** Renames the complete file to its final name and takes ownership of the channel. */
        void seal(ChunkId id, int length, FileChannel file) throws IOException;

        void dropped();
    }

    private final ChunkFiles files;
    private final ChunkId id;
    private final ChunkFormat format;
    private final Progress progress;
    private final ChunkOutput file;
    private int[] checksums = new int[FIRST_CHECKSUMS];
    private int length;
    private boolean ended;

    FileWritableChunk(ChunkFiles files, ChunkId id, ChunkFormat format, boolean direct, Progress progress)
            throws IOException {
        this.files = files;
        this.id = id;
        this.format = format;
        this.progress = progress;
        this.file = new ChunkOutput(files.unsealed(id), direct);
    }

    @Override
    public void append(ByteBuffer bytes, int[] added) {
        int count = bytes.remaining();
        requireFits(count, added);
        int[] sums = format == ChunkFormat.PAGES ? pages(bytes, added) : added;
        try {
            file.append(bytes);
        } catch (IOException e) {
            throw DiskErrors.of(files, "write of chunk " + id, e);
        }
        int before = format.checksums(length);
        if (before + sums.length > checksums.length) {
            checksums = Arrays.copyOf(checksums, Math.max(checksums.length * 2, before + sums.length));
        }
        System.arraycopy(sums, 0, checksums, before, sums.length);
        length += count;
        progress.wrote(count);
    }

    /** The checksums of the pages, which must add up to those of the blocks: what is stored is what the client has sent. */
    private int[] pages(ByteBuffer bytes, int[] blocks) {
        int[] pages = BlockChecksums.of(bytes, BlockChecksums.PAGE_BYTES);
        if (!Arrays.equals(BlockChecksums.ofPages(pages, 0, bytes.remaining()), blocks)) {
            throw new FsException(Errno.EIO, "chunk " + id + " was damaged in memory");
        }
        return pages;
    }

    private void requireFits(int bytes, int[] added) {
        if (length % BlockChecksums.BLOCK_BYTES != 0) {
            throw new FsException(Errno.EINVAL, "chunk " + id + " continues after a short block, at " + length);
        }
        if ((long) length + bytes > ChunkStore.MAX_CHUNK_BYTES) {
            throw new FsException(Errno.EFBIG, "chunk " + id + ": " + ((long) length + bytes) + " bytes");
        }
        if (added.length != BlockChecksums.blocks(bytes)) {
            throw new FsException(Errno.EINVAL, "chunk " + id + ": " + added.length + " checksums for " + bytes);
        }
    }

    @Override
    public int length() {
        return length;
    }

    @Override
    public void seal() {
        int[] table = Arrays.copyOf(checksums, format.checksums(length));
        try {
            file.append(new ChunkTrailer(format, id, length, table).encode());
            progress.seal(id, length, file.release());
        } catch (IOException e) {
            throw DiskErrors.of(files, "seal of chunk " + id, e);
        }
        ended = true;
    }

    @Override
    public void close() {
        if (ended) {
            return;
        }
        ended = true;
        try {
            file.close();
            Files.deleteIfExists(files.unsealed(id));
        } catch (IOException e) {
            LOG.warn("chunk {}: deleting its unsealed file failed; the next start deletes it: {}", id, e.toString());
        } finally {
            progress.dropped();
        }
    }
}
