package io.dbfs.supernode.export;

import com.google.protobuf.ByteString;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeReply;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameOutcome;
import io.dbfs.supernode.authority.SharedSecrets;
import io.dbfs.supernode.export.ExportScope.Holder;
import io.dbfs.supernode.group.SupernodeState;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds to replies about one file the capability that a mount which is limited to an export needs next, and so saves a request for each
 * file that is created or opened. Others are not affected. Thread-safe.
 */
public final class CapabilityReplies implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(CapabilityReplies.class);

    private final SupernodeState state;
    private final SharedSecrets secrets;

    public CapabilityReplies(SupernodeState state, SharedSecrets secrets) {
        this.state = state;
        this.secrets = secrets;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Optional<Holder> caller = ExportScope.holder();
        if (caller.isEmpty()) {
            return next.startCall(call, headers);
        }
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    @SuppressWarnings("unchecked") // Of the same type.
                    public void sendMessage(A reply) {
                        super.sendMessage((A) withCapability(caller.get(), reply));
                    }
                },
                headers);
    }

    private Object withCapability(Holder caller, Object reply) {
        if (reply instanceof InodeReply found && isFile(found.getInode())) {
            return found.toBuilder()
                    .setCapability(sign(caller, found.getInode()))
                    .build();
        }
        if (reply instanceof NameOutcome outcome && isFile(outcome.getInode())) {
            return outcome.toBuilder()
                    .setCapability(sign(caller, outcome.getInode()))
                    .build();
        }
        return reply;
    }

    private static boolean isFile(Inode inode) {
        return inode.getType() == InodeType.REGULAR;
    }

    /** Empty if it fails: then the mount asks for the capability itself, and gets the reason. */
    private ByteString sign(Holder caller, Inode file) {
        try {
            return state.readHere(
                    names -> ExportSigner.of(names, caller, secrets).sign(new InodeId(file.getId())));
        } catch (FsException | NotLeaderException e) {
            LOG.debug("no capability for {}: {}", caller.identity(), e.getMessage());
            return ByteString.EMPTY;
        }
    }
}
