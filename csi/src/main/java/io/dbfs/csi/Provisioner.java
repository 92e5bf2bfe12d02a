package io.dbfs.csi;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.proto.csi.CapacityRange;
import io.dbfs.proto.csi.Volume;
import io.dbfs.proto.csi.VolumeSnapshot;
import io.dbfs.proto.csi.VolumeSource;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;

/** Creates volumes, empty or as clones, and deletes them. Thread-safe, but calls with the same id must not overlap. */
final class Provisioner implements AutoCloseable {
    /** Shorter than the default timeout of the Kubernetes sidecars. */
    private static final Duration CALL_WAIT = Duration.ofSeconds(5);

    private final CloneJobs<Volume> volumeJobs = new CloneJobs<>("volume", CALL_WAIT);
    private final CloneJobs<VolumeSnapshot> snapshotJobs = new CloneJobs<>("snapshot", CALL_WAIT);
    private final VolumeDirectory volumes;
    private final TreeCopier copier;
    private final VolumeSnapshots snapshots;

    private Provisioner(Directory directory, TreeCopier copier, Optional<VolumeExports> exports, VolumeQuotas quotas) {
        this.volumes = new VolumeDirectory(directory, exports, quotas);
        this.copier = copier;
        this.snapshots = new VolumeSnapshots(directory, volumes, copier, snapshotJobs);
    }

    /** Opens or creates the directory of volumes, and starts to delete the clones that an earlier process has left incomplete. */
    static Provisioner open(
            DbfsFileSystem fileSystem, String path, Optional<VolumeExports> exports, VolumeQuotas quotas) {
        Directory directory = new Directory(fileSystem, fileSystem.root());
        for (String name : path.split("/", -1)) {
            if (!name.isEmpty()) {
                directory = directory.makeChild(name, Directory.PRIVATE);
            }
        }
        TreeCopier copier = new TreeCopier(fileSystem.tracked(), directory);
        DaemonThreads.start("csi-cleanup", copier.cleanup());
        return new Provisioner(directory, copier, exports, quotas);
    }

    VolumeDirectory volumes() {
        return volumes;
    }

    VolumeSnapshots snapshots() {
        return snapshots;
    }

    /**
     * Creates a volume, or returns the one that an earlier call has created.
     *
     * @param source the default instance for an empty volume
     * @throws io.grpc.StatusRuntimeException ABORTED while the volume is being cloned; a later call joins that clone
     */
    Volume create(String id, CapacityRange range, VolumeSource source) {
        Optional<Volume> existing = volumeJobs.pending(id).or(() -> volumes.find(id));
        if (existing.isPresent()) {
            requireMatch(existing.get(), range, source);
        } else if (source.getTypeCase() != VolumeSource.TypeCase.TYPE_NOT_SET) {
            volumeJobs.reportFailure(id);
            Volume _ = volumeJobs.start(id, () -> prepareClone(id, range, source));
        }
        volumeJobs.await(id);
        volumeJobs.reportFailure(id);
        if (source.getTypeCase() != VolumeSource.TypeCase.TYPE_NOT_SET
                && volumes.find(id).isEmpty()) {
            throw CsiCalls.refusal(Status.ABORTED, "the clone for volume " + id + " was cancelled; try again");
        }
        // For a clone, this only adds the export.
        Volume volume = volumes.create(id, VolumeCapabilities.capacity(range, 0));
        requireMatch(volume, range, source);
        return volume;
    }

    private static void requireMatch(Volume volume, CapacityRange range, VolumeSource source) {
        String exists = "volume " + volume.getVolumeId() + " exists with another ";
        if (!VolumeCapabilities.fits(range, volume.getCapacityBytes())) {
            throw CsiCalls.refusal(Status.ALREADY_EXISTS, exists + "capacity: " + volume.getCapacityBytes() + " bytes");
        }
        if (!volume.getContentSource().equals(source)) {
            throw CsiCalls.refusal(Status.ALREADY_EXISTS, exists + "content source");
        }
    }

    private CloneJobs.Work<Volume> prepareClone(String id, CapacityRange range, VolumeSource source) {
        String snapshot = source.getSnapshot().getSnapshotId();
        String original = source.getVolume().getVolumeId();
        long sourceBytes =
                source.hasSnapshot() ? readySnapshot(snapshot).getSizeBytes() : volumes.capacityBytes(original);
        long capacityBytes = VolumeCapabilities.capacity(range, sourceBytes);
        if (!VolumeCapabilities.fits(range, capacityBytes)) {
            throw CsiCalls.refusal(
                    Status.OUT_OF_RANGE,
                    "limit_bytes: " + range.getLimitBytes() + " (expected: at least " + sourceBytes
                            + ", the capacity of the source)");
        }
        Volume volume = Volume.newBuilder()
                .setVolumeId(id)
                .setCapacityBytes(capacityBytes)
                .setContentSource(source)
                .build();
        TreeCopier.Target target = volumes.target(volume);
        TreeCopier.Frozen frozen = source.hasSnapshot()
                ? copier.freeze("snapshot " + snapshot, () -> snapshots.contents(snapshot))
                : copier.freeze("volume " + original, () -> volumes.tree(original));
        return new CloneJobs.Work<>(volume, checkCancelled -> {
            try (frozen) {
                frozen.cloneTo(target, checkCancelled);
            }
        });
    }

    private VolumeSnapshot readySnapshot(String id) {
        VolumeSnapshot snapshot = snapshots
                .find(id)
                .orElseThrow(() -> CsiCalls.refusal(Status.NOT_FOUND, "snapshot " + id + " does not exist"));
        if (!snapshot.getReadyToUse()) {
            throw CsiCalls.refusal(Status.ABORTED, "snapshot " + id + " is not ready yet; try again later");
        }
        return snapshot;
    }

    /** Deletes a volume, even if it is still being cloned. Its snapshots remain. */
    void delete(String id) {
        volumeJobs.cancel(id);
        volumes.delete(id);
    }

    @Override
    public void close() {
        volumeJobs.close();
        snapshotJobs.close();
    }
}
