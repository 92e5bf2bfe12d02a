package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.DefaultSystem;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the process of a mount does for a random read of 4 KiB, counted by the kernel. */
final class SmallReadsIT {
    private static final int BLOCKS = 1000;

    /**
     * Prints for each step, per read: system calls that read, bytes they read, and how often threads waited that work for others.
     *
     * <p>Arguments: the file, the pid of the mount. Steps: a page of each block of 64 KiB in random order; more pages of the last ones.
     */
    private static final String PROGRAM = """
            import glob, os, random, re, sys
            path, pid = sys.argv[1:3]
            def counts():
                io = dict(line.split(': ') for line in open('/proc/%s/io' % pid).read().splitlines())
                waits = 0
                for task in glob.glob('/proc/%s/task/*' % pid):
                    try:
                        if re.match('chunks-|rpc-|wire-|dbfs-timer', open(task + '/comm').read()):
                            waits += int(re.search(r'\\nvoluntary_ctxt_switches:\\s*(\\d+)', open(task + '/status').read())[1])
                    except FileNotFoundError:
                        pass
                return int(io['syscr']), int(io['rchar']), waits
            file = os.open(path, os.O_RDONLY)
            os.posix_fadvise(file, 0, 0, os.POSIX_FADV_RANDOM)
            blocks = random.sample(range(os.fstat(file).st_size >> 16), k=int(sys.argv[3]))
            # The first reads learn where the chunks are.
            for block in blocks[:100]:
                os.pread(file, 4096, block << 16)
            others = [(b, page) for b in blocks[-50:] for page in range(1, 16)]
            for reads in [(b, 0) for b in blocks[100:]], random.sample(others, k=len(others)):
                before = counts()
                for block, page in reads:
                    assert len(os.pread(file, 4096, (block << 16) + page * 4096)) == 4096
                print(*('%.2f' % ((after - was) / len(reads)) for was, after in zip(before, counts())))
            """;

    @TempDir
    Path scratch;

    private record Cost(double calls, double bytes, double waits) {
        static Cost parse(String line) {
            double[] figures = Arrays.stream(line.split(" "))
                    .mapToDouble(Double::parseDouble)
                    .toArray();
            return new Cost(figures[0], figures[1], figures[2]);
        }

        void requireAtMost(double callsMax, double bytesMax, double waitsMax) {
            assertTrue(calls <= callsMax && bytes <= bytesMax && waits <= waitsMax, this::toString);
        }
    }

    @Test
    void aRandomReadTakesNoDetour() throws IOException {
        Deployment deployment = DefaultSystem.get();
        Path directory = DefaultSystem.newDirectory();
        Shell.run(directory, "head -c " + (BLOCKS << 16) + " /dev/urandom >file && sync file");
        try (MountProcess near = deployment.anotherMount("near")) {
            // The request, and the page from the chunk's file.
            Cost[] here =
                    costs(DefaultSystem.seenBy(near, directory), near.process().pid());
            here[0].requireAtMost(2.5, 6000, 0.2);
            here[1].requireAtMost(2.5, 6000, 0.2);
        }
        try (MountProcess far = deployment.anotherMount("far", "read_host_files=false", "block_cache=128MiB")) {
            Cost[] there =
                    costs(DefaultSystem.seenBy(far, directory), far.process().pid());
            // A block of 64 KiB from a node's connection; its other pages are in memory then.
            there[0].requireAtMost(6, 80_000, 5);
            there[1].requireAtMost(1.5, 1000, 0.2);
        }
    }

    private Cost[] costs(Path directory, long pid) {
        String printed = Shell.run(
                scratch,
                "python3 -c \"$(cat <<'END'\n" + PROGRAM + "\nEND\n)\" '" + directory + "/file' " + pid + " " + BLOCKS);
        System.out.println("system calls, bytes, waits of a read:\n" + printed);
        return printed.lines().map(Cost::parse).toArray(Cost[]::new);
    }
}
