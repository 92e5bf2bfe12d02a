package io.dbfs.services.file;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.protobuf.InvalidProtocolBufferException;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.XattrMode;
import io.dbfs.files.Transfer;
import io.dbfs.services.path.References;
import io.dbfs.services.path.ServiceUser;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Manages the files of transfers. Only the gateway that created a file writes it, so a gateway that was partitioned or
 * paused cannot extend or complete a transfer that has moved. A gateway that resumes a transfer creates a new file,
 * which shares the stored bytes. Thread-safe.
 */
final class TransferFiles {
    private static final byte[] RECORD = "trusted.dbfs.transfer".getBytes(StandardCharsets.US_ASCII);
    /** A file that is evicted from this set is cloned when its transfer resumes. */
    private static final int OWN_MAX = 100_000;

    private final FileSystem fileSystem;
    private final Uploads uploads;
    private final Cache<Name, Boolean> own =
            Caffeine.newBuilder().maximumSize(OWN_MAX).build();

    /** Own files that are being written. */
    private final Set<Name> written = ConcurrentHashMap.newKeySet();

    TransferFiles(FileSystem fileSystem, Uploads uploads) {
        this.fileSystem = fileSystem;
        this.uploads = uploads;
    }

    /** Whether this gateway has made the file. */
    boolean isOwn(Name name) {
        return own.getIfPresent(name) != null;
    }

    boolean isWritten(Name name) {
        return written.contains(name);
    }

    /**
     * Opens an own file to write it, for one client at a time.
     *
     * @throws FsException EBUSY if it is being written, or another gateway takes it over
     */
    FileAccess open(Name name, InodeId inode) {
        if (!written.add(name)) {
            throw busy(name);
        }
        FileAccess file;
        try {
            file = FileAccess.toWrite(fileSystem, inode);
        } catch (FsException e) {
            written.remove(name);
            throw e;
        }
        file.atClose(() -> written.remove(name));
        try {
            // The lock shows other gateways that the client is still connected.
            if (!file.lock()) {
                throw busy(name);
            }
        } catch (FsException e) {
            file.close();
            throw e;
        }
        return file;
    }

    static FsException busy(Name name) {
        return new FsException(Errno.EBUSY, "another client is sending transfer " + TransferNames.id(name));
    }

    /** Links a new file and stores its transfer record; fails with EEXIST if another gateway was first. */
    void add(Name name, FileAccess file, Transfer record, References references) {
        fileSystem.setXattr(Caller.ROOT, file.inode(), RECORD, record.toByteArray(), XattrMode.CREATE);
        references.add(fileSystem.link(Caller.ROOT, file.inode(), InodeId.TRANSFERS, name));
        own.put(name, true);
    }

    /** Returns a file's transfer record; empty if it belongs to no transfer. */
    Optional<Transfer> record(InodeId inode) {
        try {
            return Optional.of(Transfer.parseFrom(fileSystem.getXattr(Caller.ROOT, inode, RECORD)));
        } catch (FsException e) {
            if (e.errno() == Errno.ENODATA) {
                return Optional.empty();
            }
            throw e;
        } catch (InvalidProtocolBufferException e) {
            throw new FsException(Errno.EIO, "the record of a transfer is damaged: " + e.getMessage());
        }
    }

    /** The file is complete, and has left the transfers. */
    void removeRecord(Name name, InodeId inode) {
        own.invalidate(name);
        fileSystem.removeXattr(Caller.ROOT, inode, RECORD);
    }

    /** Deletes a file; ENOENT if it was deleted or completed. */
    void delete(Name name) {
        fileSystem.unlink(Caller.ROOT, InodeId.TRANSFERS, name);
        own.invalidate(name);
    }

    /**
     * Replaces a file with a clone that this gateway owns.
     *
     * @throws FsException EBUSY if another gateway was first, ENOENT if the transfer has just been completed
     */
    void replace(ServiceUser user, Name name, Attributes attributes, FileAccess old, Transfer record) {
        Name next = TransferNames.next(name);
        // Both files are charged until the old one is deleted below.
        try (FileAccess copy = fileSystem
                        .quotas()
                        .overdraw(() -> copy(user, attributes, old, Messages.of(record.getDestination())));
                References references = new References(fileSystem)) {
            add(next, copy, record, references);
        } catch (FsException e) {
            throw e.errno() == Errno.EEXIST
                    ? new FsException(
                            Errno.EBUSY, "transfer " + record.getId() + " is being taken over by another gateway")
                    : e;
        }
        try {
            delete(name);
        } catch (FsException e) {
            if (e.errno() == Errno.ENOENT) {
                delete(next);
                throw TransferNames.unknown(record.getId());
            }
            throw e;
        }
    }

    private FileAccess copy(ServiceUser user, Attributes attributes, FileAccess old, Destination destination) {
        Caller owner = new Caller(attributes.uid(), attributes.gid(), 0);
        FileAccess copy = uploads.createBeside(user, owner, attributes, destination);
        try {
            copy.copyFrom(old, 0, 0, old.attributes().sizeBytes());
            copy.sync();
            return copy;
        } catch (FsException e) {
            copy.close();
            throw e;
        }
    }
}
