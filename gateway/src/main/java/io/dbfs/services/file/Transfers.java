package io.dbfs.services.file;

import com.google.protobuf.ByteString;
import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.files.Transfer;
import io.dbfs.files.TransferDigest;
import io.dbfs.services.path.PathWalker.Place;
import io.dbfs.services.path.References;
import io.dbfs.services.path.ServiceUser;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages uploads that survive the failure of a gateway. A transfer is a file in the hidden directory of incomplete
 * uploads, with its destination stored in an attribute. It is replicated like any file, so all gateways see it.
 * Thread-safe.
 */
public final class Transfers {
    /** The unfinished transfers that one user may have in the whole system. */
    public static final int PER_USER_MAX = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(Transfers.class);
    private static final int DIGEST_READ_BYTES = 1 << 20;

    private final FileStore store;
    private final FileSystem fileSystem;
    private final Uploads uploads;
    private final TransferNames names;
    private final TransferFiles files;
    private final Duration lifetime;
    private final TransferExpiry expiry;
    private final int perUserMax;
    private final LongSupplier wallNanos;

    /**
     * @param lifetime how long a transfer is kept after its last part
     * @param perUserMax the unfinished transfers that one user may have
     * @param wallNanos nanoseconds since the epoch
     */
    public Transfers(FileStore files, Uploads uploads, Duration lifetime, int perUserMax, LongSupplier wallNanos) {
        this.store = files;
        this.fileSystem = files.fileSystem();
        this.uploads = uploads;
        this.names = new TransferNames(files);
        this.files = new TransferFiles(fileSystem, uploads);
        this.lifetime = lifetime;
        this.expiry = new TransferExpiry(lifetime);
        this.perUserMax = perUserMax;
        this.wallNanos = wallNanos;
    }

    /** Begins a transfer without bytes; fails as {@link Uploads#begin}, or with EDQUOT if the user has too many. */
    public TransferState begin(ServiceUser user, Destination destination) {
        requireRoom(user);
        Name id = Name.of(UUID.randomUUID().toString());
        Transfer record = Transfer.newBuilder()
                .setId(id.toString())
                .setDestination(Messages.of(destination))
                .setUid(user.uid())
                .setBegunNanos(wallNanos.getAsLong())
                .build();
        try (FileAccess file = uploads.create(user, destination);
                References references = new References(fileSystem)) {
            files.add(id, file, record, references);
            return state(record, file.attributes());
        }
    }

    /** Fails with EDQUOT if a user has too many transfers. Concurrent calls can exceed the limit by their number. Owners are looked up only if the system has many transfers. */
    public void requireRoom(ServiceUser user) {
        if (names.all().size() >= perUserMax && names.countOf(user.uid()) >= perUserMax) {
            throw new FsException(
                    Errno.EDQUOT,
                    "this user has " + perUserMax
                            + " unfinished transfers, which is the limit; complete or cancel some (see: dbfs transfers)");
        }
    }

    /** ENOENT if there is none of this id, or it is another user's. */
    public TransferState find(ServiceUser user, String id) {
        try (References references = new References(fileSystem)) {
            return state(user, id, names.find(id), references);
        }
    }

    private TransferState state(ServiceUser user, String id, Name name, References references) {
        Attributes file = names.lookup(name, references).orElseThrow(() -> TransferNames.unknown(id));
        return state(record(user, id, file), file);
    }

    private Transfer record(ServiceUser user, String id, Attributes file) {
        return files.record(file.inode())
                .filter(record -> user.isRoot() || record.getUid() == user.uid())
                .orElseThrow(() -> TransferNames.unknown(id));
    }

    private TransferState state(Transfer record, Attributes file) {
        long last = Math.max(record.getBegunNanos(), file.mtimeNanos());
        return new TransferState(
                record.getId(),
                Messages.of(record.getDestination()),
                file.inode(),
                record.getUid(),
                file.sizeBytes(),
                record.getBegunNanos(),
                last + lifetime.toNanos());
    }

    /**
     * Moves a transfer to this gateway, so that {@link #open} can continue it. Does nothing if that is already
     * possible.
     *
     * @param own whether this client was the sender so far, which means that any current writer has lost its client
     * @throws FsException EBUSY if another client is sending it
     */
    public TransferState resume(ServiceUser user, String id, boolean own) {
        try (References references = new References(fileSystem)) {
            Name name = names.find(id);
            Attributes found = names.lookup(name, references).orElseThrow(() -> TransferNames.unknown(id));
            Transfer record = record(user, id, found);
            boolean here = files.isOwn(name);
            try (FileAccess file = FileAccess.toWrite(fileSystem, found.inode())) {
                if (!own && (here ? files.isWritten(name) : !file.lock())) {
                    throw TransferFiles.busy(name);
                }
                // Bytes that a gateway wrote before it died may not be on disks yet.
                file.sync();
                if (here && !files.isWritten(name)) {
                    return state(record, file.attributes());
                }
                files.replace(user, name, found, file, record);
            }
        }
        return find(user, id);
    }

    /**
     * Continues a transfer that this gateway has begun or resumed.
     *
     * @param offset of the first byte that follows
     * @throws FsException ESTALE if it has not, or another one has taken the transfer over; EBUSY if another client sends it; ESPIPE if
     *     it does not stand at the offset; EDQUOT if its announced size does not fit
     */
    public Upload open(ServiceUser user, String id, long offset) {
        try (References references = new References(fileSystem)) {
            Name name = names.find(id);
            TransferState transfer = state(user, id, name, references);
            if (!files.isOwn(name)) {
                throw moved(id);
            }
            FileAccess file = store.transferred(files.open(name, transfer.inode()));
            try {
                long received = file.attributes().sizeBytes();
                if (received != offset) {
                    throw new FsException(
                            Errno.ESPIPE,
                            "transfer " + id + " is at offset " + received + " (requested: " + offset + ")");
                }
                UploadRoom room = uploads.room(user, transfer.destination());
                room.requireAnnounced(file);
                return new Upload(
                        fileSystem,
                        inode -> publish(user, name, transfer, inode),
                        transfer.destination(),
                        file,
                        received,
                        room::requireSize);
            } catch (FsException e) {
                file.close();
                throw e;
            }
        }
    }

    private static FsException moved(String id) {
        return new FsException(
                Errno.ESTALE, "transfer " + id + " is not at this gateway: it must be resumed here first");
    }

    private void publish(ServiceUser user, Name name, TransferState transfer, InodeId inode) {
        try (References references = new References(fileSystem)) {
            Place place = uploads.requirePlace(user, transfer.destination(), references);
            try {
                uploads.copyAttributes(user, transfer.destination(), place, inode);
                Uploads.move(StagedFile.ofTransfer(fileSystem, inode, name), place, transfer.destination());
            } catch (FsException e) {
                if (e.errno() == Errno.ENOENT && names.lookup(name, references).isEmpty()) {
                    names.find(transfer.id());
                    throw moved(transfer.id());
                }
                throw e;
            }
            files.removeRecord(name, inode);
        }
    }

    /** Returns the digest of the bytes that a transfer has received; fails as {@link #find}. */
    public TransferDigest digest(ServiceUser user, String id) {
        MessageDigest digest = Digests.sha256();
        ByteBuffer buffer = ByteBuffer.allocate(DIGEST_READ_BYTES);
        long size = 0;
        try (FileAccess file =
                FileAccess.toRead(fileSystem, user.caller(), find(user, id).inode())) {
            for (int read = file.read(0, buffer); read > 0; read = file.read(size, buffer.clear())) {
                Cancellation.check();
                digest.update(buffer.array(), 0, read);
                size += read;
            }
        }
        return TransferDigest.newBuilder()
                .setSize(size)
                .setSha256(ByteString.copyFrom(digest.digest()))
                .build();
    }

    /**
     * Passes the user's transfers, or all of them for root, to {@code visitor} in the order of their ids, until it returns
     * false.
     *
     * @param after the id after which the list starts; empty for the beginning
     */
    public void list(ServiceUser user, String after, Predicate<TransferState> visitor) {
        for (Name name : names.after(after)) {
            Cancellation.check();
            try (References references = new References(fileSystem)) {
                if (!visitor.test(state(user, name.toString(), name, references))) {
                    return;
                }
            } catch (FsException e) {
                // Another user's, or completed meanwhile.
                if (e.errno() != Errno.ENOENT) {
                    throw e;
                }
            }
        }
    }

    /** Deletes a transfer with its bytes; does nothing if there is none. */
    public void cancel(ServiceUser user, String id) {
        try {
            // This usually runs once, but a gateway that failed while resuming a transfer leaves two files.
            while (true) {
                find(user, id);
                files.delete(names.find(id));
            }
        } catch (FsException e) {
            if (e.errno() != Errno.ENOENT) {
                throw e;
            }
        }
    }

    /** Deletes what has expired; every gateway does that from time to time. */
    public void deleteExpired(Duration sinceLastCall) {
        expiry.nextScan();
        for (Name name : Listing.names(fileSystem, InodeId.TRANSFERS)) {
            try (References references = new References(fileSystem)) {
                Optional<Attributes> file = names.lookup(name, references);
                if (file.isPresent() && expiry.hasExpired(file.get(), wallNanos.getAsLong(), sinceLastCall)) {
                    LOG.info("deleting transfer {}: no progress for {}", name, lifetime);
                    if (file.get().type() == InodeType.DIRECTORY) {
                        StagingDirectory.deleteExpired(fileSystem, name, file.get());
                    } else {
                        files.delete(name);
                    }
                }
            } catch (FsException e) {
                LOG.debug("delete transfer {}: {}", name, e.getMessage());
            }
        }
    }

    /**
     * Decides when an unfinished transfer has expired. Its timestamps and this host's clock may be wrong in either direction, so the
     * periodic scans also count how long they have seen it unchanged. Used by one thread.
     */
    private static final class TransferExpiry {
        /** The time in which a wrong clock is expected to be corrected. */
        private static final Duration GRACE = Duration.ofHours(1);

        private final Duration lifetime;
        private Map<InodeId, Idle> previous = Map.of();
        private Map<InodeId, Idle> current = new HashMap<>();

        private record Idle(long mtimeNanos, Duration observed) {}

        TransferExpiry(Duration lifetime) {
            this.lifetime = lifetime;
        }

        /** Begins a scan, and forgets the transfers that the last one has not found. */
        void nextScan() {
            previous = current;
            current = new HashMap<>();
        }

        /** To be asked once per scan for each transfer. */
        boolean hasExpired(Attributes file, long wallNanos, Duration sinceLastScan) {
            Idle before = previous.get(file.inode());
            Duration observed = before != null && before.mtimeNanos() == file.mtimeNanos()
                    ? before.observed().plus(sinceLastScan)
                    : Duration.ZERO;
            current.put(file.inode(), new Idle(file.mtimeNanos(), observed));
            boolean looksOld = Math.max(file.mtimeNanos(), file.birthNanos()) < wallNanos - lifetime.toNanos();
            return observed.compareTo(lifetime) >= 0 || (looksOld && observed.compareTo(GRACE) >= 0);
        }
    }
}
