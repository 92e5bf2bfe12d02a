package io.dbfs.server.encryption;

import com.google.protobuf.ByteString;
import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.EncryptionMembers;
import io.dbfs.proto.EncryptionGrpc;
import io.dbfs.proto.GetNodeKeysReply;
import io.dbfs.proto.GetNodeKeysRequest;
import io.dbfs.proto.RecoveryWrapping;
import io.dbfs.proto.ReportDirectoryReply;
import io.dbfs.proto.ReportDirectoryRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The wrapping key of a storage node, which only the supernode stores. Not thread-safe. */
final class NodeKey implements KeyCustody {
    private final String member;
    private final SupernodeLink supernode;
    private ByteString keyId = ByteString.EMPTY;
    private RecoveryWrapping recovery = RecoveryWrapping.getDefaultInstance();

    NodeKey(String member, SupernodeLink supernode) {
        this.member = member;
        this.supernode = supernode;
    }

    @Override
    public List<byte[]> keys() throws IOException {
        return keysOf(fetch());
    }

    @Override
    public List<byte[]> ensureKeys() throws IOException {
        return keysOf(fetch(GetNodeKeysRequest.newBuilder().setCreate(true)));
    }

    private static List<byte[]> keysOf(GetNodeKeysReply reply) {
        return reply.getKeysList().stream().map(ByteString::toByteArray).toList();
    }

    @Override
    public boolean hasServed() throws IOException {
        return find(GetNodeKeysRequest.newBuilder())
                .filter(known -> known.getRecoveryCount() > 0)
                .isPresent();
    }

    GetNodeKeysReply fetch() throws IOException {
        return fetch(GetNodeKeysRequest.newBuilder());
    }

    private GetNodeKeysReply fetch(GetNodeKeysRequest.Builder request) throws IOException {
        return find(request)
                .orElseThrow(
                        () -> new DataDirectoryException(
                                "the supernode has no key for " + member
                                        + ", because the node was removed or the supernode was restored from an earlier backup; see: dbfs encryption recover --help"));
    }

    private Optional<GetNodeKeysReply> find(GetNodeKeysRequest.Builder request) throws IOException {
        try {
            supernode.ensureValid();
            return Optional.of(supernode.call(
                    EncryptionGrpc.getGetNodeKeysMethod(),
                    request.setMember(member).build()));
        } catch (FsException e) {
            if (e.errno() == Errno.ENOENT) {
                return Optional.empty();
            }
            if (e.errno() == Errno.EACCES || e.errno() == Errno.EINVAL || e.errno() == Errno.ENOSPC) {
                throw new DataDirectoryException("the supernode refuses the key of " + member + ": " + e.getMessage());
            }
            throw new KeyUnreachableException(
                    "waiting for the supernode at " + String.join(", ", supernode.addresses())
                            + ", which has the key of the data directory",
                    e);
        }
    }

    @Override
    public String describeWrongKey() {
        return "the supernode's key for " + member + "; see: dbfs encryption recover --help";
    }

    @Override
    public void adopt(Vault vault, byte[] wrappingKey, ByteString recoveryKey) {
        keyId = EncryptionMembers.keyId(wrappingKey);
        if (!recoveryKey.isEmpty()) {
            recovery = vault.wrapFor(recoveryKey);
        }
    }

    @Override
    public void describe(Vault vault, ReportDirectoryRequest.Builder report) {
        report.setKeyId(keyId).setRecovery(recovery);
    }

    @Override
    public void follow(Vault vault, ReportDirectoryReply reply) throws IOException {
        if (!recovery.getRecoveryKey().equals(reply.getRecoveryKey())) {
            recovery = vault.wrapFor(reply.getRecoveryKey());
        }
        if (reply.getNewKey().isEmpty()) {
            vault.store(vault.keys().toBuilder()
                    .setGeneration(reply.getGeneration())
                    .clearSupernodes()
                    .addAllSupernodes(supernode.addresses().stream().sorted().toList()));
        } else {
            vault.wrap(reply.getNewKey().toByteArray());
            keyId = EncryptionMembers.keyId(reply.getNewKey().toByteArray());
        }
    }
}
