package io.dbfs.supernode.encryption;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.EncryptionMembers;
import io.dbfs.common.security.SecretBox;
import io.dbfs.proto.EncryptionRecord;
import io.dbfs.proto.NodeKey;
import io.dbfs.proto.NodeKeysRecord;
import io.dbfs.proto.RecoveryWrapping;
import io.dbfs.proto.ReportDirectoryRequest;
import java.util.List;
import java.util.function.Supplier;

/** Derives the next record of a node's wrapping keys. A key is committed before it is used, and dropped after it has been replaced. */
public record NodeKeys(Supplier<byte[]> groupKey) {
    /** The purpose for which group.key is sealed with the recovery key. */
    public static final String GROUP_KEY = "group key";

    private static final int RECOVERY_WRAPPINGS_MAX = 8;

    NodeKeysRecord create(String member, String owner, long generation) {
        return NodeKeysRecord.newBuilder()
                .setMember(member)
                .setOwner(owner)
                .addKeys(newKey(member, generation))
                .build();
    }

    private NodeKey newKey(String member, long generation) {
        return NodeKey.newBuilder()
                .setSealedKey(new SecretBox(groupKey.get())
                        .seal(SecretBox.random(SecretBox.KEY_BYTES), ByteString.copyFromUtf8(member)))
                .setGeneration(generation)
                .build();
    }

    /** Returns the wrapping keys, the newest first. */
    public List<byte[]> open(NodeKeysRecord record) {
        SecretBox box = new SecretBox(groupKey.get());
        return record.getKeysList().stream()
                .map(key -> box.open(key.getSealedKey(), record.getMemberBytes())
                        .orElseThrow(() -> new FsException(
                                Errno.EIO, "the file group.key of this supernode process belongs to another system")))
                .toList();
    }

    /** Returns the record after a node's report. Keys change only while the node uses the newest, so a late report drops none in use. */
    NodeKeysRecord after(NodeKeysRecord record, ReportDirectoryRequest report, EncryptionRecord system) {
        NodeKeysRecord.Builder next = record.toBuilder();
        if (EncryptionMembers.keyId(open(record).get(0)).equals(report.getKeyId())) {
            next.clearKeys();
            if (record.getKeys(0).getGeneration() < system.getGeneration()) {
                next.addKeys(newKey(record.getMember(), system.getGeneration()));
            }
            next.addKeys(record.getKeys(0));
        }
        RecoveryWrapping reported = report.getRecovery();
        boolean isKnown = record.getRecoveryList().stream()
                .anyMatch(known -> known.getDirectoryId().equals(reported.getDirectoryId())
                        && known.getRecoveryKey().equals(reported.getRecoveryKey()));
        if (!isKnown && reported.getRecoveryKey().equals(system.getRecoveryKey())) {
            next.clearRecovery().addRecovery(reported);
            record.getRecoveryList().stream()
                    .filter(other -> !other.getDirectoryId().equals(reported.getDirectoryId()))
                    .limit(RECOVERY_WRAPPINGS_MAX - 1)
                    .forEach(next::addRecovery);
        }
        return next.build();
    }
}
