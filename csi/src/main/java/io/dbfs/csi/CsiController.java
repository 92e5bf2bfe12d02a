package io.dbfs.csi;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.csi.CapacityRange;
import io.dbfs.proto.csi.ControllerCapabilities;
import io.dbfs.proto.csi.ControllerCapability;
import io.dbfs.proto.csi.ControllerCapability.Rpc;
import io.dbfs.proto.csi.ControllerGrpc;
import io.dbfs.proto.csi.CreateVolumeReply;
import io.dbfs.proto.csi.CreateVolumeRequest;
import io.dbfs.proto.csi.CreateVolumeSnapshotReply;
import io.dbfs.proto.csi.CreateVolumeSnapshotRequest;
import io.dbfs.proto.csi.DeleteVolumeRequest;
import io.dbfs.proto.csi.DeleteVolumeSnapshotRequest;
import io.dbfs.proto.csi.ExpandVolumeReply;
import io.dbfs.proto.csi.ExpandVolumeRequest;
import io.dbfs.proto.csi.GetCapacityReply;
import io.dbfs.proto.csi.GetCapacityRequest;
import io.dbfs.proto.csi.ListVolumeSnapshotsReply;
import io.dbfs.proto.csi.ListVolumeSnapshotsRequest;
import io.dbfs.proto.csi.ListVolumesReply;
import io.dbfs.proto.csi.ListVolumesRequest;
import io.dbfs.proto.csi.NoFields;
import io.dbfs.proto.csi.ValidateVolumeReply;
import io.dbfs.proto.csi.ValidateVolumeRequest;
import io.dbfs.proto.csi.Volume;
import io.dbfs.proto.csi.VolumeSnapshot;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Creates, lists, expands and deletes volumes and their snapshots, for the whole system. Thread-safe. */
final class CsiController extends ControllerGrpc.ControllerImplBase {
    /** A reply with more entries would be too large for some callers. */
    private static final int LISTED_MAX = 5000;

    private final CsiCalls calls;
    private final Supplier<Provisioner> provisioner;

    /** @param provisioner may fail while the system cannot be reached */
    CsiController(CsiCalls calls, Supplier<Provisioner> provisioner) {
        this.calls = calls;
        this.provisioner = provisioner;
    }

    @Override
    public void createVolume(CreateVolumeRequest request, StreamObserver<CreateVolumeReply> caller) {
        String id = VolumeIds.of(request.getName());
        calls.answer(caller, "volume " + id, () -> {
            var _ = CsiCalls.required("name", request.getName());
            VolumeCapabilities.requireSupported(request.getVolumeCapabilitiesList());
            VolumeCapabilities.requireSupported(request.getParametersMap());
            VolumeCapabilities.requirePossible(request.getCapacityRange());
            if (request.hasVolumeContentSource()) {
                VolumeCapabilities.requireComplete(request.getVolumeContentSource());
            }
            return CreateVolumeReply.newBuilder()
                    .setVolume(
                            provisioner.get().create(id, request.getCapacityRange(), request.getVolumeContentSource()))
                    .build();
        });
    }

    @Override
    public void deleteVolume(DeleteVolumeRequest request, StreamObserver<NoFields> caller) {
        calls.answer(caller, "volume " + request.getVolumeId(), () -> {
            String id = CsiCalls.required("volume_id", request.getVolumeId());
            // A volume with an invalid id cannot exist, so it counts as already deleted.
            if (VolumeIds.isValid(id)) {
                provisioner.get().delete(id);
            }
            return NoFields.getDefaultInstance();
        });
    }

    @Override
    public void validateVolumeCapabilities(ValidateVolumeRequest request, StreamObserver<ValidateVolumeReply> caller) {
        calls.answer(caller, () -> {
            String id = CsiCalls.required("volume_id", request.getVolumeId());
            VolumeCapabilities.requireComplete(request.getVolumeCapabilitiesList());
            if (provisioner.get().volumes().find(id).isEmpty()) {
                throw CsiCalls.refusal(Status.NOT_FOUND, "no volume " + id);
            }
            Optional<String> unsupportedReason = Stream.concat(
                            request.getVolumeCapabilitiesList().stream()
                                    .flatMap(capability -> VolumeCapabilities.unsupportedReason(capability).stream()),
                            VolumeCapabilities.unsupportedReason(request.getParametersMap()).stream())
                    .findFirst();
            return unsupportedReason
                    .map(reason ->
                            ValidateVolumeReply.newBuilder().setMessage(reason).build())
                    .orElseGet(() -> confirmed(request));
        });
    }

    private static ValidateVolumeReply confirmed(ValidateVolumeRequest request) {
        return ValidateVolumeReply.newBuilder()
                .setConfirmed(ValidateVolumeReply.Confirmed.newBuilder()
                        .putAllVolumeContext(request.getVolumeContextMap())
                        .addAllVolumeCapabilities(request.getVolumeCapabilitiesList())
                        .putAllParameters(request.getParametersMap()))
                .build();
    }

    @Override
    public void listVolumes(ListVolumesRequest request, StreamObserver<ListVolumesReply> caller) {
        calls.answer(caller, () -> {
            Directory.Page<Volume> page = provisioner
                    .get()
                    .volumes()
                    .list(position(request.getStartingToken()), pageSize(request.getMaxEntries()));
            List<ListVolumesReply.Entry> entries = page.items().stream()
                    .map(volume -> ListVolumesReply.Entry.newBuilder()
                            .setVolume(volume)
                            .build())
                    .toList();
            return ListVolumesReply.newBuilder()
                    .addAllEntries(entries)
                    .setNextToken(token(page))
                    .build();
        });
    }

    @Override
    public void createSnapshot(CreateVolumeSnapshotRequest request, StreamObserver<CreateVolumeSnapshotReply> caller) {
        String id = VolumeIds.of(request.getName());
        calls.answer(caller, "snapshot " + id, () -> {
            var _ = CsiCalls.required("name", request.getName());
            String volume = CsiCalls.required("source_volume_id", request.getSourceVolumeId());
            VolumeCapabilities.requireSupported(request.getParametersMap());
            return CreateVolumeSnapshotReply.newBuilder()
                    .setSnapshot(provisioner.get().snapshots().create(id, volume))
                    .build();
        });
    }

    @Override
    public void deleteSnapshot(DeleteVolumeSnapshotRequest request, StreamObserver<NoFields> caller) {
        calls.answer(caller, "snapshot " + request.getSnapshotId(), () -> {
            String id = CsiCalls.required("snapshot_id", request.getSnapshotId());
            if (VolumeIds.isValid(id)) {
                provisioner.get().snapshots().delete(id);
            }
            return NoFields.getDefaultInstance();
        });
    }

    @Override
    public void listSnapshots(ListVolumeSnapshotsRequest request, StreamObserver<ListVolumeSnapshotsReply> caller) {
        calls.answer(caller, () -> {
            long from = position(request.getStartingToken());
            int max = pageSize(request.getMaxEntries());
            String volume = request.getSourceVolumeId();
            Predicate<VolumeSnapshot> filter =
                    snapshot -> volume.isEmpty() || snapshot.getSourceVolumeId().equals(volume);
            VolumeSnapshots snapshots = provisioner.get().snapshots();
            Directory.Page<VolumeSnapshot> page = request.getSnapshotId().isEmpty()
                    ? snapshots.list(from, max, filter)
                    : new Directory.Page<>(
                            snapshots.find(request.getSnapshotId()).filter(filter).stream()
                                    .toList(),
                            0);
            ListVolumeSnapshotsReply.Builder reply =
                    ListVolumeSnapshotsReply.newBuilder().setNextToken(token(page));
            page.items().forEach(snapshot -> reply.addEntriesBuilder().setSnapshot(snapshot));
            return reply.build();
        });
    }

    private static int pageSize(int wanted) {
        if (wanted < 0) {
            throw CsiCalls.refusal(Status.INVALID_ARGUMENT, "max_entries: " + wanted + " (expected: 0 or more)");
        }
        return wanted == 0 ? LISTED_MAX : Math.min(wanted, LISTED_MAX);
    }

    private static String token(Directory.Page<?> page) {
        return page.next() == 0 ? "" : Long.toUnsignedString(page.next());
    }

    private static long position(String token) {
        try {
            return token.isEmpty() ? 0 : Long.parseUnsignedLong(token);
        } catch (NumberFormatException e) {
            throw CsiCalls.refusal(
                    Status.ABORTED, "starting_token: " + token + " (expected: the next_token of an earlier reply)");
        }
    }

    @Override
    public void getCapacity(GetCapacityRequest request, StreamObserver<GetCapacityReply> caller) {
        calls.answer(caller, () -> {
            boolean impossible = request.getVolumeCapabilitiesList().stream()
                            .anyMatch(capability -> VolumeCapabilities.unsupportedReason(capability)
                                    .isPresent())
                    || VolumeCapabilities.unsupportedReason(request.getParametersMap())
                            .isPresent();
            return GetCapacityReply.newBuilder()
                    .setAvailableCapacity(
                            impossible ? 0 : provisioner.get().volumes().freeBytes())
                    .build();
        });
    }

    @Override
    public void controllerGetCapabilities(NoFields request, StreamObserver<ControllerCapabilities> caller) {
        ControllerCapabilities.Builder capabilities = ControllerCapabilities.newBuilder();
        for (Rpc.Type type : List.of(
                Rpc.Type.CREATE_DELETE_VOLUME,
                Rpc.Type.LIST_VOLUMES,
                Rpc.Type.GET_CAPACITY,
                Rpc.Type.CREATE_DELETE_SNAPSHOT,
                Rpc.Type.LIST_SNAPSHOTS,
                Rpc.Type.CLONE_VOLUME,
                Rpc.Type.EXPAND_VOLUME)) {
            capabilities.addCapabilities(
                    ControllerCapability.newBuilder().setRpc(Rpc.newBuilder().setType(type)));
        }
        calls.answer(caller, capabilities::build);
    }

    @Override
    public void controllerPublishVolume(NoFields request, StreamObserver<NoFields> caller) {
        refuseAttaching(caller);
    }

    @Override
    public void controllerUnpublishVolume(NoFields request, StreamObserver<NoFields> caller) {
        refuseAttaching(caller);
    }

    private static void refuseAttaching(StreamObserver<NoFields> caller) {
        CsiCalls.refuse(caller, "volumes need not be attached: they are available on every host that mounts DBFS");
    }

    @Override
    public void controllerExpandVolume(ExpandVolumeRequest request, StreamObserver<ExpandVolumeReply> caller) {
        calls.answer(caller, "volume " + request.getVolumeId(), () -> {
            String id = CsiCalls.required("volume_id", request.getVolumeId());
            CapacityRange range = request.getCapacityRange();
            if (range.getRequiredBytes() == 0 && range.getLimitBytes() == 0) {
                throw CsiCalls.refusal(Status.INVALID_ARGUMENT, "capacity_range: missing");
            }
            VolumeCapabilities.requirePossible(range);
            if (request.hasVolumeCapability()) {
                VolumeCapabilities.requireSupported(List.of(request.getVolumeCapability()));
            }
            try {
                return ExpandVolumeReply.newBuilder()
                        .setCapacityBytes(provisioner.get().volumes().expand(id, range))
                        .build();
            } catch (FsException e) {
                // For this call, FAILED_PRECONDITION would mean that the volume must be unpublished first.
                throw e.errno() == Errno.EOPNOTSUPP ? CsiCalls.refusal(Status.UNAVAILABLE, e.explanation()) : e;
            }
        });
    }
}
