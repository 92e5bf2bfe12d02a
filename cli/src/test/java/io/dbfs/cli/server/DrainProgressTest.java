package io.dbfs.cli.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.admin.node.NodeText;
import io.dbfs.cli.base.TerminalLine;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.TimeSource;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class DrainProgressTest {
    private static final NodeRecord DRAINED =
            NodeRecord.newBuilder().setState(NodeState.LEAVING).setDrained(true).build();

    private final StringWriter terminal = new StringWriter();
    private final AtomicLong nanos = new AtomicLong();
    private final DrainProgress progress = new DrainProgress(
            new TerminalLine(new PrintWriter(terminal), true), new TimeSource(InstantSource.system(), nanos::get));

    @Test
    void bytesLeftRateAndTimeAreShownUntilTheClusterNeedsNothingOfTheNode() {
        assertFalse(progress.isDone(node(30 << 20)));
        nanos.addAndGet(Duration.ofSeconds(2).toNanos());
        terminal.getBuffer().setLength(0);
        assertFalse(progress.isDone(node(20 << 20)));
        assertEquals("\r\u001b[K20.0 MiB to copy, 5.0 MiB/s, 0:00:04 left", terminal.toString());
        // A new leader does not know the bytes yet.
        assertFalse(progress.isDone(node(0)));
        assertTrue(progress.isDone(ListedNode.newBuilder().setRecord(DRAINED).build()));
    }

    @Test
    void aDrainThatIsUndoneEndsTheWait() {
        assertThrows(CommandFailure.class, () -> progress.isDone(ListedNode.getDefaultInstance()));
    }

    @Test
    void theListShowsWhatIsLeftOfADrain() {
        assertEquals("being drained, 20.0 MiB left", NodeText.state(node(20 << 20)));
        assertEquals(
                "drained",
                NodeText.state(ListedNode.newBuilder().setRecord(DRAINED).build()));
    }

    private static ListedNode node(long bytes) {
        return ListedNode.newBuilder()
                .setRecord(DRAINED)
                .setHoldsChunks(true)
                .setChunkBytes(bytes)
                .build();
    }
}
