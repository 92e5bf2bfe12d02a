package io.dbfs.supernode.export;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.security.Callers;
import io.dbfs.common.security.CapabilityKeys;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.CapabilitiesGrpc;
import io.dbfs.proto.CapabilityKeyInfo;
import io.dbfs.proto.GetCapabilitiesReply;
import io.dbfs.proto.GetCapabilitiesRequest;
import io.dbfs.proto.GetCapabilityKeysReply;
import io.dbfs.proto.GetCapabilityKeysRequest;
import io.dbfs.supernode.authority.SharedSecrets;
import io.dbfs.supernode.export.ExportScope.Holder;
import io.dbfs.supernode.group.SupernodeState;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serves capabilities and their keys over gRPC. No method blocks. */
public final class CapabilityService extends CapabilitiesGrpc.CapabilitiesImplBase {
    private static final int INODES_MAX = 1000;

    private final SupernodeState state;
    private final SharedSecrets secrets;

    public CapabilityService(SupernodeState state, SharedSecrets secrets) {
        this.state = state;
        this.secrets = secrets;
    }

    @Override
    public void getCapabilities(GetCapabilitiesRequest request, StreamObserver<GetCapabilitiesReply> client) {
        Optional<Holder> caller = ExportScope.holder();
        state.replies()
                .send(
                        "get capabilities",
                        state.readAt(
                                request.getEpoch(),
                                0,
                                names -> sign(names, caller.orElseThrow(CapabilityService::unneeded), request)),
                        GetCapabilitiesReply.getDefaultInstance(),
                        client);
    }

    private static FsException unneeded() {
        return new FsException(Errno.EACCES, "the caller is not restricted to an export and needs no capabilities");
    }

    private GetCapabilitiesReply sign(NamesReader names, Holder caller, GetCapabilitiesRequest request) {
        if (request.getInodesCount() > INODES_MAX) {
            throw new FsException(
                    Errno.EINVAL, "inodes: " + request.getInodesCount() + " (expected: at most " + INODES_MAX + ")");
        }
        ExportSigner signer = ExportSigner.of(names, caller, secrets);
        return GetCapabilitiesReply.newBuilder()
                .setValidSeconds((int) CapabilityKeys.FILE_LIFETIME.toSeconds())
                .addAllCapabilities(request.getInodesList().stream()
                        .map(id -> request.getEpoch() == 0
                                ? signer.sign(InodeId.of(id))
                                : signer.signInSnapshot(InodeId.of(id), request.getEpoch()))
                        .toList())
                .build();
    }

    @Override
    public void getCapabilityKeys(GetCapabilityKeysRequest request, StreamObserver<GetCapabilityKeysReply> client) {
        PeerIdentity caller = Callers.IDENTITY.get();
        state.replies()
                .send(
                        "get capability keys",
                        state.read(names -> keys(names, caller)),
                        GetCapabilityKeysReply.getDefaultInstance(),
                        client);
    }

    /**
     * Requires a certificate even if the system allows plain connections, because the keys would be sent unencrypted.
     */
    private GetCapabilityKeysReply keys(NamesReader names, @Nullable PeerIdentity caller) {
        if (caller == null || caller.role() != Role.NODE) {
            throw new FsException(Errno.EACCES, "capability keys are for storage nodes with a certificate");
        }
        GetCapabilityKeysReply.Builder reply = GetCapabilityKeysReply.newBuilder();
        secrets.list(names.security())
                .forEach(key -> reply.addKeys(CapabilityKeyInfo.newBuilder()
                        .setNumber(key.number())
                        .setSecret(ByteString.copyFrom(key.secret()))));
        return reply.build();
    }
}
