package io.dbfs.csi;

import io.dbfs.fuse.mount.BindMount;
import io.dbfs.proto.csi.CapacityRange;
import io.dbfs.proto.csi.VolumeCapability;
import io.dbfs.proto.csi.VolumeCapability.AccessMode.Mode;
import io.dbfs.proto.csi.VolumeSource;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Validates the capabilities, parameters and capacities that are requested for volumes. */
final class VolumeCapabilities {
    private static final String FILESYSTEM = "dbfs";
    /** Kubernetes passes the names of its own objects in parameters with this prefix. */
    private static final String ANNOTATIONS = "csi.storage.k8s.io/";

    private VolumeCapabilities() {}

    /** Returns why the capability is not supported, or empty if it is. The result is the same for all volumes. */
    static Optional<String> unsupportedReason(VolumeCapability capability) {
        if (capability.hasBlock()) {
            return Optional.of("a volume is a directory, not a block device (expected: volumeMode Filesystem)");
        }
        String type = capability.getMount().getFsType();
        if (!type.isEmpty() && !type.equals(FILESYSTEM)) {
            return Optional.of("filesystem type: " + type + " (expected: none, or " + FILESYSTEM + ")");
        }
        return capability.getMount().getMountFlagsList().stream()
                .filter(option -> !option.equals("rw") && !BindMount.options().contains(option))
                .findFirst()
                .map(option -> "mount option: " + option + " (expected: rw, "
                        + BindMount.options().stream().sorted().collect(Collectors.joining(", ")) + ")");
    }

    /** Returns why the parameters of a storage class are not supported, or empty if they are. */
    static Optional<String> unsupportedReason(Map<String, String> parameters) {
        return parameters.keySet().stream()
                .filter(name -> !name.startsWith(ANNOTATIONS))
                .findFirst()
                .map(name -> "parameter: " + name + " (expected: none)");
    }

    /**
     * Checks that the field is there and complete.
     *
     * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT
     */
    static void requireComplete(List<VolumeCapability> capabilities) {
        if (capabilities.isEmpty()) {
            throw CsiCalls.refusal(Status.INVALID_ARGUMENT, "volume_capabilities: missing");
        }
        for (VolumeCapability capability : capabilities) {
            Mode mode = capability.getAccessMode().getMode();
            if (mode == Mode.UNKNOWN || mode == Mode.UNRECOGNIZED) {
                throw CsiCalls.refusal(Status.INVALID_ARGUMENT, "access_mode: missing or unknown");
            }
            if (!capability.hasBlock() && !capability.hasMount()) {
                throw CsiCalls.refusal(Status.INVALID_ARGUMENT, "access_type: missing");
            }
        }
    }

    /** @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the source names neither a snapshot nor a volume */
    static void requireComplete(VolumeSource source) {
        if (source.getSnapshot().getSnapshotId().isEmpty()
                && source.getVolume().getVolumeId().isEmpty()) {
            refuse("volume_content_source: empty (expected: a snapshot_id or a volume_id)");
        }
    }

    /**
     * Checks that a volume can be used in all these ways.
     *
     * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT
     */
    static void requireSupported(List<VolumeCapability> capabilities) {
        requireComplete(capabilities);
        capabilities.stream()
                .flatMap(capability -> unsupportedReason(capability).stream())
                .findFirst()
                .ifPresent(VolumeCapabilities::refuse);
    }

    /** @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT */
    static void requireSupported(Map<String, String> parameters) {
        unsupportedReason(parameters).ifPresent(VolumeCapabilities::refuse);
    }

    /** @throws io.grpc.StatusRuntimeException OUT_OF_RANGE */
    static void requirePossible(CapacityRange range) {
        long required = range.getRequiredBytes();
        long limit = range.getLimitBytes();
        if (required < 0 || limit < 0 || (limit > 0 && limit < required)) {
            throw CsiCalls.refusal(
                    Status.OUT_OF_RANGE,
                    "capacity_range: " + required + " to " + limit + " bytes (expected: the lower bound first)");
        }
    }

    /** Returns the capacity for a volume that needs at least some bytes. Without any lower bound, it is the upper bound, or 0 for none. */
    static long capacity(CapacityRange range, long minimumBytes) {
        long needed = Math.max(minimumBytes, range.getRequiredBytes());
        return needed == 0 ? range.getLimitBytes() : needed;
    }

    /** Whether a volume of this size is within the range. */
    static boolean fits(CapacityRange range, long bytes) {
        return bytes >= range.getRequiredBytes() && (range.getLimitBytes() == 0 || bytes <= range.getLimitBytes());
    }

    /** The options for the mount that a container gets. */
    static Set<String> mountOptions(VolumeCapability capability, boolean readOnly) {
        Set<String> options = capability.getMount().getMountFlagsList().stream()
                .filter(BindMount.options()::contains)
                .collect(Collectors.toSet());
        Mode mode = capability.getAccessMode().getMode();
        if (readOnly || mode == Mode.SINGLE_NODE_READER_ONLY || mode == Mode.MULTI_NODE_READER_ONLY) {
            options.add("ro");
        }
        return options;
    }

    private static void refuse(String unsupportedReason) {
        throw CsiCalls.refusal(Status.INVALID_ARGUMENT, unsupportedReason);
    }
}
