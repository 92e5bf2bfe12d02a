package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real programs on mounts with directory leases, seen from a mount without. {@code -Ddbfs.lease.rounds} sets the length of the long test. */
final class LeasesTest {
    private static final Duration DEADLINE = Duration.ofMinutes(5);
    private static final String LEASES = "leases=true";
    private static final int FILES_IN_DIRECTORY = 40;
    private static final int SYNC_INTERVAL = 97;

    @TempDir
    Path scratch;

    private enum Victim {
        MOUNT,
        SUPERNODE,
        NODE
    }

    @Test
    void programsWorkAndAKilledMountLeavesAPrefix() throws Exception {
        try (Deployment system = Deployment.start(scratch, 1, 2, LEASES);
                MountProcess other = system.anotherMount("other")) {
            Shell.run(system.mount(), """
                    mkdir origin && cd origin
                    for copy in a b c; do mkdir $copy; tar -C /usr/share -c common-licenses | tar -C $copy -x; done
                    git init -q && git add . && git -c user.name=t -c user.email=t@t commit -qm all
                    git clone -q . ../clone && cp -a ../clone ../copy && rm -rf ../clone
                    """);
            Shell.run(other.path(), """
                    test ! -e clone && cd copy && git fsck && test -z "$(git status --porcelain)" && diff -r c/common-licenses /usr/share/common-licenses
                    """);
            round(system, other.path(), "round", Victim.MOUNT, 3 * SYNC_INTERVAL);
        }
    }

    @Test
    @Tag("long")
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void whateverIsKilledAPrefixRemainsWithAllThatWasSynced() throws Exception {
        long seed = new SecureRandom().nextLong();
        System.out.println("seed " + seed);
        SplittableRandom random = new SplittableRandom(seed);
        try (Deployment system = Deployment.start(scratch, 3, 3, LEASES);
                MountProcess other = system.anotherMount("other")) {
            for (int round = 0; round < Integer.getInteger("dbfs.lease.rounds", 50); round++) {
                round(
                        system,
                        other.path(),
                        "round" + round,
                        Victim.values()[round % Victim.values().length],
                        random.nextInt(100, 600));
                Shell.run(system.mount(), "rm -r round" + round);
            }
        }
    }

    private static void round(Deployment system, Path other, String name, Victim victim, int filesBefore)
            throws Exception {
        ServerProcess process = switch (victim) {
            case MOUNT -> system.mountProcess();
            case SUPERNODE -> system.leadingSupernode();
            case NODE -> system.leadingNode();
        };
        Writer writer = new Writer(system.mount().resolve(name));
        FutureTask<Void> writing = new FutureTask<>(writer);
        new Thread(writing, "writer").start();
        Await.until("files are written", DEADLINE, () -> writer.written >= filesBefore || writing.isDone());
        assertFalse(writing.isDone(), "the writer has failed by itself");
        process.kill();
        if (victim == Victim.MOUNT) {
            assertThrows(ExecutionException.class, writing::get);
            Shell.run(other, "fusermount -uz '" + system.mount() + "'");
        } else {
            writer.last = writer.written + SYNC_INTERVAL;
            writing.get();
        }
        int found = prefix(other.resolve(name));
        System.out.printf("%s killed: %d written, %d synced, %d found%n", victim, writer.written, writer.synced, found);
        assertTrue(found >= (victim == Victim.MOUNT ? writer.synced : writer.written));
        process.start();
        system.awaitHealthy();
        system.awaitFile(name);
    }

    /** The number of files, which must be the first ones, and whole. */
    private static int prefix(Path tree) throws IOException {
        try (Stream<Path> all = Files.walk(tree)) {
            int count =
                    (int) all.filter(path -> path.toString().endsWith(".done")).count();
            for (int i = 0; i < count; i++) {
                assertEquals(contents(i), Files.readString(file(tree, i)), "file " + i);
            }
            return count;
        }
    }

    private static Path file(Path tree, int number) {
        return tree.resolve(number / FILES_IN_DIRECTORY + "/" + number + ".done");
    }

    /** Some are too long to be inline. */
    private static String contents(int number) {
        return (number + "\n").repeat(number % 50 == 49 ? 20_000 : 100);
    }

    /** Writes file after file under a temporary name, and renames it. */
    private static final class Writer implements Callable<Void> {
        private final Path tree;
        volatile int written;
        volatile int synced;
        volatile int last = Integer.MAX_VALUE;

        Writer(Path tree) {
            this.tree = tree;
        }

        @Override
        public @Nullable Void call() throws IOException {
            for (int i = 0; i < last; i++) {
                Path file = file(tree, i);
                Path directory = Files.createDirectories(file.getParent());
                Files.move(Files.writeString(directory.resolve("new"), contents(i)), file);
                written = i + 1;
                if (i % SYNC_INTERVAL == 0) {
                    try (FileChannel names = FileChannel.open(directory)) {
                        names.force(true);
                    }
                    synced = i + 1;
                }
            }
            return null;
        }
    }
}
