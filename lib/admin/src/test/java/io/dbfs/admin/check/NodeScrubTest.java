package io.dbfs.admin.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.ChunkId;
import io.dbfs.proto.GetScrubReply;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.ScrubPass;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeScrubTest {
    @Test
    void aScrubThatBeganBeforeTheWriteHasNotVerifiedIt() {
        Instant began = Instant.parse("2026-01-31T12:00:00Z");
        GetScrubReply reply = GetScrubReply.newBuilder()
                .setLast(ScrubPass.newBuilder().setBeganMillis(began.toEpochMilli()))
                .build();
        NodeScrub node = new NodeScrub(ListedNode.getDefaultInstance(), Optional.of(reply));
        assertEquals(Optional.of(began), node.verifiedSince(new ChunkId(1), began.minusSeconds(1)));
        assertEquals(Optional.empty(), node.verifiedSince(new ChunkId(1), began.plusSeconds(1)));
    }
}
