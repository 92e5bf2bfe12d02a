package io.dbfs.cli.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.admin.check.LossReport;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LossTextTest {
    @Test
    void theLossOfAWholeClusterLeavesNothingToRepair() {
        assertEquals("""
                Cluster main without a
                  no replica of the metadata remains: all files of the cluster are lost (21)
                """, forecast(/* keepsQuorum= */ false, 21));
    }

    @Test
    void freeSpaceDoesNotHelpIfTooFewNodesRemain() {
        assertEquals("""
                Cluster main without a
                  available: the cluster keeps its quorum
                  no file is lost
                  chunks with one replica left: 0
                  to re-replicate: 1.0 KiB, which does not fit: too few nodes would remain for all replicas, so add or undrain a node first
                """, forecast(/* keepsQuorum= */ true, 0));
    }

    private static String forecast(boolean keepsQuorum, long allFiles) {
        LossReport report = new LossReport(
                "main",
                List.of("a"),
                keepsQuorum,
                List.of(),
                /* moreFiles= */ false,
                allFiles,
                /* chunksAlreadyLost= */ 0,
                /* lastCopies= */ 0,
                /* bytesToCopy= */ 1 << 10,
                /* freeBytes= */ 1 << 20,
                /* mirror= */ null,
                /* mirrorLagFiles= */ 0,
                /* supernodeKeepsQuorum= */ true,
                List.of(),
                /* enoughNodes= */ false);
        StringWriter text = new StringWriter();
        LossText.print(report, new PrintWriter(text));
        return text.toString();
    }
}
