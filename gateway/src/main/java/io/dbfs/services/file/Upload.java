package io.dbfs.services.file;

import com.google.protobuf.ByteString;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * A file that is being uploaded: it has no name until {@link #complete}. Used by one thread at a time.
 *
 * <p>The digest is computed as bytes arrive. Bytes that an earlier gateway received are read again.
 */
public final class Upload implements AutoCloseable {
    private static final int READ_BYTES = 1 << 20;

    private final FileSystem fileSystem;
    private final Publisher publisher;
    private final Destination destination;
    private final FileAccess file;
    private final Optional<MessageDigest> digest;
    private final LongConsumer requireRoom;
    private long sizeBytes;

    /**
     * @param received bytes that the file has already
     * @param requireRoom gets each size that the file is about to reach, and throws to refuse it
     */
    Upload(
            FileSystem fileSystem,
            Publisher publisher,
            Destination destination,
            FileAccess file,
            long received,
            LongConsumer requireRoom) {
        this.requireRoom = requireRoom;
        this.fileSystem = fileSystem;
        this.publisher = publisher;
        this.destination = destination;
        this.file = file;
        this.digest = destination.sha256().map(expected -> Digests.sha256());
        this.sizeBytes = received;
        digest.ifPresent(all -> digestReceived(all, received));
    }

    private void digestReceived(MessageDigest all, long received) {
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(READ_BYTES, Math.max(1, received)));
        for (long offset = 0; offset < received; ) {
            Cancellation.check();
            buffer.clear().limit((int) Math.min(buffer.capacity(), received - offset));
            int read = file.read(offset, buffer);
            if (read == 0) {
                throw new FsException(Errno.EIO, "the transfer's file is shorter than it was");
            }
            all.update(buffer.array(), 0, read);
            offset += read;
        }
    }

    public Destination destination() {
        return destination;
    }

    /** Bytes received so far. */
    public long sizeBytes() {
        return sizeBytes;
    }

    /** Adds bytes; blocks while the servers are slower than the client. EBADMSG beyond the announced size, EDQUOT beyond a quota. */
    public void write(ByteString data) {
        if (destination.sizeBytes().isPresent()
                && sizeBytes + data.size() > destination.sizeBytes().getAsLong()) {
            throw new FsException(
                    Errno.EBADMSG,
                    "more than the announced " + destination.sizeBytes().getAsLong() + " bytes");
        }
        requireRoom.accept(sizeBytes + data.size());
        for (ByteBuffer part : data.asReadOnlyByteBufferList()) {
            digest.ifPresent(all -> all.update(part.duplicate()));
            int bytes = part.remaining();
            file.write(sizeBytes, part);
            sizeBytes += bytes;
        }
    }

    /** Returns when all bytes are on the disks of two nodes. */
    public void sync() {
        file.sync();
    }

    /**
     * Gives the file its name, with all bytes on the disks of two nodes.
     *
     * @throws FsException EBADMSG for another size or digest than announced; nothing is visible then
     */
    public Attributes complete() {
        requireAnnounced();
        file.flush();
        destination
                .mtimeNanos()
                .ifPresent(mtime -> fileSystem.setAttributes(
                        Caller.ROOT,
                        file.inode(),
                        Optional.empty(),
                        AttributeChange.NONE.withMtime(TimeChange.to(mtime))));
        file.sync();
        publisher.publish(file.inode());
        return file.attributes();
    }

    private void requireAnnounced() {
        if (destination.sizeBytes().isPresent() && destination.sizeBytes().getAsLong() != sizeBytes) {
            throw new FsException(
                    Errno.EBADMSG,
                    "size: " + sizeBytes + " (announced: "
                            + destination.sizeBytes().getAsLong() + ")");
        }
        if (digest.isPresent()) {
            ByteString found = ByteString.copyFrom(digest.get().digest());
            if (!found.equals(destination.sha256().orElseThrow())) {
                throw new FsException(
                        Errno.EBADMSG,
                        "SHA-256: " + Digests.hex(found) + " (announced: "
                                + Digests.hex(destination.sha256().orElseThrow()) + ")");
            }
        }
    }

    /** Without {@link #complete} the bytes are deleted, unless they belong to a transfer. */
    @Override
    public void close() {
        file.close();
    }

    /** Gives the complete file its name. */
    @FunctionalInterface
    interface Publisher {
        void publish(InodeId inode);
    }
}
