package io.dbfs.csi;

import com.google.protobuf.InvalidProtocolBufferException;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem.XattrMode;
import io.dbfs.proto.csi.CapacityRange;
import io.dbfs.proto.csi.Volume;
import io.dbfs.proto.csi.VolumeSource;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The volumes of a system: the directories below one directory that have a record with their capacity. Thread-safe, also across
 * processes, unless two of them delete the same volume.
 */
final class VolumeDirectory {
    /** Only root may read and change it. Its value is the capacity that was asked for, in bytes, as a decimal number. */
    private static final String RECORD = "trusted.dbfs.volume";
    /** The serialized {@link VolumeSource} of a volume that was not created empty. */
    private static final String SOURCE = "trusted.dbfs.volume-source";
    /** Like other empty container volumes, a new volume is world-writable, because its users are unknown here. */
    private static final int VOLUME_MODE = 0777;

    private final Directory directory;
    private final Optional<VolumeExports> exports;
    private final VolumeQuotas quotas;

    VolumeDirectory(Directory directory, Optional<VolumeExports> exports, VolumeQuotas quotas) {
        this.quotas = quotas;
        this.directory = directory;
        this.exports = exports;
    }

    /**
     * Creates an empty volume with its export, or returns the one that has this id already.
     *
     * @param capacityBytes the quota of a new volume; 0 for none
     * @throws FsException EEXIST if a directory of this name has files but is not a volume
     */
    Volume create(String id, long capacityBytes) {
        Directory volume = directory.makeChild(id, VOLUME_MODE);
        Volume stored = record(id, volume).orElseGet(() -> addRecord(id, volume, capacityBytes));
        exports.ifPresent(all -> all.create(id, volume.inode()));
        return stored;
    }

    private Volume addRecord(String id, Directory volume, long capacityBytes) {
        // An empty directory is the remainder of an interrupted call.
        if (!volume.entries(0, 1).isEmpty()) {
            throw notAVolume(id);
        }
        // The quota is set before the record is written, because a retry does not change a volume that has a record.
        quotas.limitNew(id, volume, capacityBytes);
        try {
            volume.setXattr(RECORD, decimal(capacityBytes), XattrMode.CREATE);
            return Volume.newBuilder()
                    .setVolumeId(id)
                    .setCapacityBytes(capacityBytes)
                    .build();
        } catch (FsException e) {
            if (e.errno() != Errno.EEXIST) {
                throw e;
            }
            return record(id, volume).orElseThrow(() -> e);
        }
    }

    private static FsException notAVolume(String id) {
        return new FsException(Errno.EEXIST, "the directory for volume " + id + " exists but is not a volume");
    }

    private static byte[] decimal(long number) {
        return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns where the clone for a new volume goes; EEXIST if the name is taken. The record of its source is replaced. */
    TreeCopier.Target target(Volume volume) {
        if (directory.lookup(Name.of(volume.getVolumeId())).isPresent()) {
            throw notAVolume(volume.getVolumeId());
        }
        return new TreeCopier.Target(directory, volume.getVolumeId(), clone -> {
            clone.setXattr(RECORD, decimal(volume.getCapacityBytes()), XattrMode.CREATE_OR_REPLACE);
            clone.setXattr(SOURCE, volume.getContentSource().toByteArray(), XattrMode.CREATE_OR_REPLACE);
            quotas.limitNew(volume.getVolumeId(), clone, volume.getCapacityBytes());
        });
    }

    Optional<Volume> find(String id) {
        return tree(id).flatMap(found -> record(id, found));
    }

    /** Returns the directory of a volume, which has no record if an administrator has created it. */
    Optional<Directory> tree(String id) {
        return VolumeIds.isValid(id) ? directory.child(id) : Optional.empty();
    }

    /**
     * Raises the capacity of a volume, and gives it a quota if it has none. Neither the capacity nor the quota is ever lowered.
     *
     * @return the capacity from now on
     */
    long expand(String id, CapacityRange range) {
        Directory volume = tree(id).orElseThrow(() -> CsiCalls.refusal(Status.NOT_FOUND, "no volume " + id));
        Optional<Volume> stored = record(id, volume);
        long before = Math.max(stored.map(Volume::getCapacityBytes).orElse(0L), quotas.limitBytes(volume));
        long bytes = VolumeCapabilities.capacity(range, before);
        if (!VolumeCapabilities.fits(range, bytes)) {
            throw CsiCalls.refusal(
                    Status.OUT_OF_RANGE,
                    "limit_bytes: " + range.getLimitBytes() + " (expected: at least " + before
                            + ", because a volume cannot shrink)");
        }
        quotas.set(volume, bytes);
        // A record would allow the driver to delete a directory that an administrator has created.
        if (stored.isPresent()) {
            volume.setXattr(RECORD, decimal(bytes), XattrMode.CREATE_OR_REPLACE);
            volume.sync();
        }
        return bytes;
    }

    /** Returns the recorded capacity of a volume, or 0. */
    long capacityBytes(String id) {
        return find(id).map(Volume::getCapacityBytes).orElse(0L);
    }

    /**
     * Deletes a volume with everything in it. Succeeds if it does not exist.
     *
     * @throws FsException ENOTEMPTY for a directory with files that {@link #create} has not made
     */
    void delete(String id) {
        // An earlier call may have stopped halfway.
        directory.removeTree(Directory.DELETED + id);
        Optional<Directory> found = directory.child(id);
        if (found.isEmpty()) {
            return;
        }
        if (record(id, found.get()).isEmpty()) {
            directory.fileSystem().removeDirectory(Caller.ROOT, directory.inode(), Name.of(id));
            return;
        }
        // The export is removed first, so that a retry still finds the inode and other hosts add no files during the
        // deletion.
        exports.ifPresent(all -> all.remove(found.get().inode()));
        directory.discard(id);
    }

    /** Returns the volumes after a position, 0 for the first ones. */
    Directory.Page<Volume> list(long from, int max) {
        return directory.page(from, max, VolumeDirectory::record);
    }

    /** Space for new data, in bytes. */
    long freeBytes() {
        return directory
                .fileSystem()
                .statFilesystem(Caller.ROOT, directory.inode())
                .freeBytes();
    }

    private static Optional<Volume> record(String id, Directory volume) {
        if (id.startsWith(Directory.DELETED)) {
            return Optional.empty();
        }
        return volume.xattr(RECORD).map(capacity -> {
            Volume.Builder stored = Volume.newBuilder()
                    .setVolumeId(id)
                    .setCapacityBytes(Long.parseLong(new String(capacity, StandardCharsets.US_ASCII)));
            volume.xattr(SOURCE).ifPresent(source -> stored.setContentSource(parseSource(id, source)));
            return stored.build();
        });
    }

    private static VolumeSource parseSource(String id, byte[] source) {
        try {
            return VolumeSource.parseFrom(source);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the attribute " + SOURCE + " of volume " + id + " is damaged", e);
        }
    }
}
