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

/** Requests of a mount that is limited to an export for its rights to files. */
public final class CapabilityCalls {
    private CapabilityCalls() {}

    /**
     * Rights to files.
     *
     * @param capabilities in the order asked; an empty one: the file is not in the export
     * @param validity from the request on
     */
    public record Granted(List<SignedCapability> capabilities, Duration validity) {}

    /** The rights to at most 1000 files. */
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

    /** That of a request about one file. */
    static ByteString one(List<SignedCapability> capabilities) {
        return capabilities.isEmpty() ? ByteString.EMPTY : PlacementCodec.bytes(capabilities.get(0));
    }
}
