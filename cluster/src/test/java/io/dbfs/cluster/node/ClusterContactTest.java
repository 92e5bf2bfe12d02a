package io.dbfs.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.DiskFacts;
import io.dbfs.proto.HeartbeatReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClusterContactTest {
    private static final DiskFacts DATA = DiskFacts.getDefaultInstance();

    @Test
    void aProcessOutsideTheGroupRemembersThatAndTheVoters(@TempDir Path data) throws IOException {
        ClusterContact contact = new ClusterContact("", Optional.of(data));
        for (int beat = 0; beat < ClusterContact.OUTDATED_AFTER; beat++) {
            assertFalse(contact.isOutdated());
            contact.onHeartbeat(
                    DATA, HeartbeatReply.newBuilder().addVoters("a:7500").build());
        }

        ClusterContact restarted = new ClusterContact("", Optional.of(data));
        assertTrue(restarted.isOutdated());
        assertEquals(Optional.of("a:7500"), restarted.nextVoter());

        restarted.onHeartbeat(DATA, HeartbeatReply.getDefaultInstance());
        assertFalse(new ClusterContact("", Optional.of(data)).isOutdated());
    }
}
