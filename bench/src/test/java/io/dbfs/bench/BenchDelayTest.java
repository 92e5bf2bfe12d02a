package io.dbfs.bench;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class BenchDelayTest {
    @Test
    void aRoundTripIsDelayedInBothDirections() throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/bin/wirefilter")), "vde-wirefilter is not installed");
        assumeTrue(Files.isWritable(Path.of("/dev/net/tun")), "cannot create tap devices");
        assumeTrue(new ProcessBuilder("unshare", "--net", "true").start().waitFor() == 0, "cannot create namespaces");

        String link = BenchHost.run("../scripts/lib/bench-delay", "10", "printenv", "DBFS_BENCH_LINK");

        // wirefilter can be up to 1 ms early in each direction.
        assertTrue(Double.parseDouble(link.replaceAll("round-trip time (\\S+) ms.*", "$1")) >= 18, link);
    }
}
