package io.dbfs.supernode.encryption;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.EncryptionMembers;
import io.dbfs.common.security.SecretBox;
import io.dbfs.proto.EncryptionRecord;
import io.dbfs.proto.NodeKeysRecord;
import io.dbfs.proto.ReportDirectoryRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class NodeKeysTest {
    private final byte[] groupKey = SecretBox.random(SecretBox.KEY_BYTES);
    private final NodeKeys keys = new NodeKeys(() -> groupKey);

    private List<ByteString> ids(NodeKeysRecord record) {
        return keys.open(record).stream().map(EncryptionMembers::keyId).toList();
    }

    /** Reports are lost, repeated and late, and the node crashes before or after it has used a reply. */
    @Test
    void theKeyThatANodeUsesIsNeverDropped() {
        SplittableRandom random = new SplittableRandom(1);
        EncryptionRecord.Builder system =
                EncryptionRecord.newBuilder().setGeneration(1).setRecoveryKey(ByteString.copyFromUtf8("key"));
        NodeKeysRecord record = keys.create("node main/a", "a", 1);
        List<ByteString> used = new ArrayList<>(ids(record));
        for (int step = 0; step < 300; step++) {
            system.setGeneration(system.getGeneration() + random.nextInt(2));
            boolean isLate = random.nextInt(3) == 0;
            ByteString reported = used.get(Math.max(0, used.size() - 1 - (isLate ? random.nextInt(3) : 0)));
            record = keys.after(
                    record,
                    ReportDirectoryRequest.newBuilder().setKeyId(reported).build(),
                    system.build());
            if (!isLate && random.nextBoolean() && !used.contains(ids(record).get(0))) {
                used.add(ids(record).get(0));
            }
            assertTrue(ids(record).contains(used.get(used.size() - 1)), "step " + step);
            assertTrue(record.getKeysCount() <= 2);
        }
        assertTrue(used.size() > 20, "rotations: " + used.size());
    }
}
