package io.dbfs.supernode.encryption;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Callers;
import io.dbfs.common.security.EncryptionMembers;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.proto.ConvertDirectoryRequest;
import io.dbfs.proto.DirectoryProtection;
import io.dbfs.proto.DirectoryStatus;
import io.dbfs.proto.EnableEncryptionRequest;
import io.dbfs.proto.EncryptionGrpc;
import io.dbfs.proto.EncryptionReply;
import io.dbfs.proto.GetNodeKeysReply;
import io.dbfs.proto.GetNodeKeysRequest;
import io.dbfs.proto.ReportDirectoryReply;
import io.dbfs.proto.ReportDirectoryRequest;
import io.dbfs.proto.RetireNodeKeysRequest;
import io.dbfs.proto.RotateKeysRequest;
import io.dbfs.raft.Replies;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Serves the keys and receives the reports of encryption at rest. Thread-safe. */
public final class EncryptionService extends EncryptionGrpc.EncryptionImplBase {
    private static final int REPORT_BYTES_MAX = 4096;

    private final Replies replies;
    private final KeyRing keys;
    private final DirectoryReports reports;

    public EncryptionService(Replies replies, KeyRing keys, DirectoryReports reports) {
        this.replies = replies;
        this.keys = keys;
        this.reports = reports;
    }

    @Override
    public void reportDirectory(ReportDirectoryRequest request, StreamObserver<ReportDirectoryReply> client) {
        answer("report directory", client, ReportDirectoryReply.getDefaultInstance(), caller -> {
            DirectoryStatus directory = request.getDirectory();
            requireMember(directory.getMember(), caller);
            if (request.getSerializedSize() > REPORT_BYTES_MAX) {
                throw new FsException(Errno.EINVAL, "the report exceeds " + REPORT_BYTES_MAX + " bytes");
            }
            boolean hasNodeKey =
                    caller.role() == Role.NODE && directory.getProtection() == DirectoryProtection.DIRECTORY_FSCRYPT;
            return keys.system().thenCompose(system -> {
                ByteString offered = request.getRecovery().getRecoveryKey();
                CompletableFuture<Void> changed =
                        system.getRecoveryKey().isEmpty() && caller.role() == Role.SUPERNODE && !offered.isEmpty()
                                ? keys.enable(offered)
                                : isPending(directory)
                                        ? CompletableFuture.completedFuture(null)
                                        : keys.endTurn(system, directory.getMember());
                return changed.thenCompose(done -> hasNodeKey
                                ? keys.follow(request, caller.name())
                                : CompletableFuture.completedFuture(ByteString.EMPTY))
                        .thenApply(newKey -> {
                            reports.add(directory);
                            return ReportDirectoryReply.newBuilder()
                                    .setRecoveryKey(system.getRecoveryKey())
                                    .setGeneration(system.getGeneration())
                                    .setConvert(isPending(directory)
                                            && system.getConverting().equals(directory.getMember()))
                                    .setNewKey(newKey)
                                    .build();
                        });
            });
        });
    }

    private static boolean isPending(DirectoryStatus directory) {
        return directory.getProtection() == DirectoryProtection.DIRECTORY_PLAIN
                && directory.getProblem().isEmpty();
    }

    @Override
    public void getNodeKeys(GetNodeKeysRequest request, StreamObserver<GetNodeKeysReply> client) {
        answer(
                "get node keys",
                client,
                GetNodeKeysReply.getDefaultInstance(),
                caller -> keys.get(requireMember(request.getMember(), caller), caller.name(), request.getCreate()));
    }

    @Override
    public void enableEncryption(EnableEncryptionRequest request, StreamObserver<EncryptionReply> client) {
        change("enable encryption", client, caller -> keys.enable(request.getRecoveryKey()));
    }

    @Override
    public void convertDirectory(ConvertDirectoryRequest request, StreamObserver<EncryptionReply> client) {
        change("encrypt directory", client, caller -> keys.convert(requireMember(request.getMember(), caller)));
    }

    @Override
    public void rotateKeys(RotateKeysRequest request, StreamObserver<EncryptionReply> client) {
        change("rotate keys", client, caller -> keys.rotate(request.getRecoveryKey()));
    }

    @Override
    public void retireNodeKeys(RetireNodeKeysRequest request, StreamObserver<EncryptionReply> client) {
        change(
                "retire node keys",
                client,
                caller -> keys.retire(requireMember(request.getMember(), caller), caller, request.getUndo()));
    }

    private static String requireMember(String member, PeerIdentity caller) {
        if (!EncryptionMembers.isValid(member) || (caller.role() == Role.NODE && !EncryptionMembers.isNode(member))) {
            throw new FsException(
                    Errno.EINVAL,
                    "member: not valid (expected: `node CLUSTER/NAME`, or `supernode ADDRESS` from a supernode)");
        }
        return member;
    }

    private void change(
            String action,
            StreamObserver<EncryptionReply> client,
            Function<PeerIdentity, CompletableFuture<Void>> work) {
        EncryptionReply empty = EncryptionReply.getDefaultInstance();
        answer(action, client, empty, caller -> work.apply(caller).thenApply(done -> empty));
    }

    private <R extends MessageLite> void answer(
            String action, StreamObserver<R> client, R empty, Function<PeerIdentity, CompletableFuture<R>> work) {
        PeerIdentity caller = Callers.IDENTITY.get();
        CompletableFuture<R> reply = caller == null
                ? CompletableFuture.failedFuture(new FsException(
                        Errno.EACCES, "encryption at rest requires TLS; see: dbfs security enable --help"))
                : CompletableFuture.completedFuture(caller).thenCompose(work);
        replies.send(action, reply, empty, client);
    }
}
