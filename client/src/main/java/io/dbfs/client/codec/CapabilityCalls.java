package io.dbfs.client.codec;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.common.security.SignedCapability;
import io.dbfs.proto.CapabilitiesGrpc;
import io.dbfs.proto.GetCapabilitiesReply;
import io.dbfs.proto.GetCapabilitiesRequest;
import io.dbfs.rpc.leader.RemoteCall;
import java.time.Duration;
import java.util.List;

/** Builds the requests for file capabilities, which a mount needs if it is limited to an export. */
public final class CapabilityCalls {
    private CapabilityCalls() {}

    /**
     * The granted file capabilities.
     *
     * @param capabilities in request order; a capability is empty if its file is not in the export
     * @param validity measured from the time of the request
     */
    public record Granted(List<SignedCapability> capabilities, Duration validity) {}

    /** Requests the capabilities for at most 1000 files. */
    public static RemoteCall<Granted> get(long epoch, List<InodeId> inodes) {
        GetCapabilitiesRequest request = GetCapabilitiesRequest.newBuilder()
                .setEpoch(epoch)
                .addAllInodes(inodes.stream().map(InodeId::value).toList())
                .build();
        return RemoteCall.of(CapabilitiesGrpc.getGetCapabilitiesMethod(), request)
                .map(reply -> granted(reply, inodes.size()));
    }

    private static Granted granted(GetCapabilitiesReply reply, int expected) {
        if (reply.getCapabilitiesCount() != expected) {
            throw new IllegalArgumentException(
                    "capabilities: " + reply.getCapabilitiesCount() + " (expected: " + expected + ")");
        }
        return new Granted(
                reply.getCapabilitiesList().stream()
                        .map(PlacementCodec::capability)
                        .toList(),
                Duration.ofSeconds(Integer.toUnsignedLong(reply.getValidSeconds())));
    }

    static List<ByteString> all(List<SignedCapability> capabilities) {
        return capabilities.isEmpty()
                ? List.of()
                : capabilities.stream().map(PlacementCodec::bytes).toList();
    }

    /** Returns the capability for a request that names a single file. */
    static ByteString one(List<SignedCapability> capabilities) {
        return capabilities.isEmpty() ? ByteString.EMPTY : PlacementCodec.bytes(capabilities.get(0));
    }
}
