package io.dbfs.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.bench.MeasuredSystem.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BenchOptionsTest {
    private static BenchOptions parse(String line) {
        return new BenchOptions(List.of(line.split(" ", -1)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --fast                          | unknown argument
            . .                             | one directory
            --rounds                        | the value is missing
            --rounds 0                      | expected: 1 to
            --files 99999999999             | expected: 1 to
            --supernodes 6                  | expected: 1 to 5
            --supernodes 0                  | expected: 1 to 5
            --json --quick                  | the value is missing
            '--data '                       | an argument is empty
            --only access,                  | unknown experiment
            --peers nfs                     | expected: glusterfs or moosefs
            --baseline src                  | expected: a checkout
            --data missing                  | not a writable directory
            --json missing/figures.json     | not a writable directory
            --json /                        | expected: a file
            --mount-option leases           | expected: one KEY=VALUE
            --mount-option leases=false .   | omit the directory
            --delay 0.5                     | expected: 1 to 99
            --delay 1 .                     | omit the directory
            --delay 1 --mount-option read_host_files=true | bypass the network
            --only readme .                 | omit the directory
            --only failover --supernodes 1  | omit --supernodes
            --only failover --peers moosefs | only on DBFS
            --only tls --baseline ..        | only on this build
            """)
    void badInputIsRefusedInOneLine(String line, String expected) {
        String message = String.valueOf(
                assertThrows(IllegalArgumentException.class, () -> parse(line)).getMessage());
        assertTrue(message.contains(expected), message);
        assertEquals(1, message.lines().count());
    }

    @ParameterizedTest
    @CsvSource({"'a,b', moosefs", "'a #b', moosefs", "a b, glusterfs"})
    void anUnusableDataDirectoryIsRefused(String name, String peer, @TempDir Path scratch) throws IOException {
        String data = Files.createDirectory(scratch.resolve(name)).toString();
        assertThrows(IllegalArgumentException.class, () -> new BenchOptions(List.of("--data", data, "--peers", peer)));
    }

    @Test
    void aDataDirectoryMayContainSpaces(@TempDir Path scratch) throws IOException {
        Path data = Files.createDirectory(scratch.resolve("a b"));
        assertEquals(data, new BenchOptions(List.of("--data", data.toString())).data);
    }

    @Test
    void theReadmeFiguresUseTlsAndThreeSupernodeProcesses() {
        BenchOptions options = parse("--only readme");
        assertEquals(Set.of(Experiment.HEADLINE, Experiment.FAILOVER), options.experiments);
        assertTrue(Layout.of(options).tls());
        assertEquals(3, Layout.of(options).supernodes());
    }

    @Test
    void anExistingMountGetsTheExperimentsThatNeedOnlyADirectory() {
        assertEquals(EnumSet.range(Experiment.TRANSFER, Experiment.SMALLCLIENTS), parse(".").experiments);
    }

    @Test
    void mountOptionsAccumulateAndADelayDisablesLocalReads() {
        assertEquals(
                List.of("leases=false", "read_ahead=8MiB", "read_host_files=false"),
                parse("--mount-option leases=false --delay 1 --mount-option read_ahead=8MiB").mountOptions);
    }

    @Test
    void explicitNumbersOverrideTheQuickDefaults() {
        BenchOptions options = parse("--rounds 4 --quick --megabytes 7");
        assertEquals(4, options.rounds());
        assertEquals(10, options.files(10, 20));
        assertEquals(
                7_000_000, options.size(DataSize.GIBIBYTE, DataSize.LARGEST).bytes());
    }
}
