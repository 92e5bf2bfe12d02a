package io.dbfs.csi;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Timestamp;
import io.dbfs.common.fs.FileSystem.XattrMode;
import io.dbfs.proto.csi.VolumeSnapshot;
import io.grpc.Status;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The snapshots of volumes. Each is a directory with a record, in which a clone of the volume appears when it is complete. Containers
 * cannot reach them, because no volume id begins with a dot. Thread-safe, but calls with the same id must not overlap.
 */
final class VolumeSnapshots {
    private static final String DIRECTORY = ".volume-snapshots";
    /** A serialized {@link VolumeSnapshot}, without its readiness. */
    private static final String RECORD = "trusted.dbfs.volume-snapshot";

    private static final String CONTENTS = "contents";

    private final Directory parent;
    private final VolumeDirectory volumes;
    private final TreeCopier copier;
    private final CloneJobs<VolumeSnapshot> jobs;

    VolumeSnapshots(Directory parent, VolumeDirectory volumes, TreeCopier copier, CloneJobs<VolumeSnapshot> jobs) {
        this.parent = parent;
        this.volumes = volumes;
        this.copier = copier;
        this.jobs = jobs;
    }

    /** Takes a snapshot, which becomes ready later, or returns the state of the one that has this id. */
    VolumeSnapshot create(String id, String volume) {
        Optional<VolumeSnapshot> stored = home(id).flatMap(home -> record(id, home));
        if (stored.isEmpty()) {
            return jobs.start(id, () -> take(id, volume));
        }
        if (!stored.get().getSourceVolumeId().equals(volume)) {
            throw CsiCalls.refusal(
                    Status.ALREADY_EXISTS,
                    "snapshot " + id + " exists and belongs to volume "
                            + stored.get().getSourceVolumeId());
        }
        return find(id).orElseThrow(() -> {
            jobs.reportFailure(id);
            // Taking it again would substitute later data for the time that the caller was given.
            return CsiCalls.refusal(
                    Status.INTERNAL,
                    "snapshot " + id + " was interrupted before it was complete; delete it and take a new one");
        });
    }

    private CloneJobs.Work<VolumeSnapshot> take(String id, String volume) {
        long capacityBytes = volumes.capacityBytes(volume);
        TreeCopier.Frozen source = copier.freeze("volume " + volume, () -> volumes.tree(volume));
        try {
            Instant time = source.time();
            VolumeSnapshot snapshot = VolumeSnapshot.newBuilder()
                    .setSnapshotId(id)
                    .setSourceVolumeId(volume)
                    .setSizeBytes(capacityBytes)
                    .setCreationTime(Timestamp.newBuilder()
                            .setSeconds(time.getEpochSecond())
                            .setNanos(time.getNano()))
                    .build();
            Directory home = parent.makeChild(DIRECTORY, Directory.PRIVATE).makeChild(id, Directory.PRIVATE);
            home.setXattr(RECORD, snapshot.toByteArray(), XattrMode.CREATE);
            home.sync();
            return new CloneJobs.Work<>(snapshot, checkCancelled -> {
                try (source) {
                    source.cloneTo(new TreeCopier.Target(home, CONTENTS, clone -> {}), checkCancelled);
                }
            });
        } catch (RuntimeException e) {
            source.close();
            throw e;
        }
    }

    /** Returns a snapshot that is ready or in progress. */
    Optional<VolumeSnapshot> find(String id) {
        return home(id).flatMap(home -> describe(id, home));
    }

    /** Returns the files of a snapshot that is ready. */
    Optional<Directory> contents(String id) {
        return home(id).flatMap(home -> home.child(CONTENTS));
    }

    /** Returns the matching snapshots after a position, 0 for the first ones. */
    Directory.Page<VolumeSnapshot> list(long from, int max, Predicate<VolumeSnapshot> filter) {
        return parent.child(DIRECTORY)
                .map(all -> all.page(from, max, (id, home) -> describe(id, home).filter(filter)))
                .orElse(new Directory.Page<>(List.of(), 0));
    }

    /** Deletes a snapshot, even if it is incomplete. Succeeds if it does not exist. */
    void delete(String id) {
        jobs.cancel(id);
        parent.child(DIRECTORY).ifPresent(all -> all.discard(id));
    }

    private Optional<Directory> home(String id) {
        return VolumeIds.isValid(id) ? parent.child(DIRECTORY).flatMap(all -> all.child(id)) : Optional.empty();
    }

    private Optional<VolumeSnapshot> describe(String id, Directory home) {
        // The job is checked first, because a clone gets its name before its job finishes.
        return jobs.pending(id)
                .or(() -> record(id, home)
                        .filter(stored ->
                                VolumeIds.isValid(id) && home.child(CONTENTS).isPresent())
                        .map(stored -> stored.toBuilder().setReadyToUse(true).build()));
    }

    private static Optional<VolumeSnapshot> record(String id, Directory home) {
        return home.xattr(RECORD).map(bytes -> {
            try {
                return VolumeSnapshot.parseFrom(bytes);
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException("the attribute " + RECORD + " of snapshot " + id + " is damaged", e);
            }
        });
    }
}
