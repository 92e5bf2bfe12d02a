package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A program works in a new directory of a mount with leases, something fails, and another mount checks what is left. */
final class LeaseRound {
    private static final Duration DEADLINE = Duration.ofMinutes(5);

    /** Longer than a holder goes on without a renewal, and than it waits for a cluster at first. */
    private static final Duration OUTAGE = Duration.ofSeconds(4);

    private static final int SYNC_INTERVAL = 97;

    enum Program {
        RENAMES,
        TAR,
        GIT,
        RM
    }

    /** A paused process is cut off as far as others can tell. */
    enum Failure {
        MOUNT_KILLED,
        MOUNT_PAUSED,
        SUPERNODE_KILLED,
        SUPERNODE_PAUSED,
        NODE_KILLED,
        CLUSTER_KILLED,
        CLUSTER_PAUSED
    }

    private final Deployment system;
    private final Path sources;
    private final Path tree;
    private final Path seen;
    private final Program program;
    private volatile int synced;

    /** @param sources see {@link NumberedFiles#prepare} */
    LeaseRound(Deployment system, Path other, Path sources, Program program) throws IOException {
        this.system = system;
        this.sources = sources;
        this.program = program;
        tree = Files.createTempDirectory(system.mount(), "round");
        seen = other.resolve(tree.getFileName());
    }

    /** The failure comes when the program has done so many files. */
    void run(Failure failure, int filesBefore) throws Exception {
        List<ServerProcess> victims = victims(failure);
        boolean pauses = Set.of(Failure.MOUNT_PAUSED, Failure.SUPERNODE_PAUSED, Failure.CLUSTER_PAUSED)
                .contains(failure);
        CompletableFuture<Void> working = begin(filesBefore);
        boolean interrupted = !working.isDone();
        victims.forEach(pauses ? ServerProcess::pause : ServerProcess::kill);
        int found;
        if (victims.contains(system.mountProcess())) {
            int promised = synced;
            found = NumberedFiles.requirePrefix(seen, program == Program.RENAMES);
            assertTrue(found >= promised, found + " files are left of " + promised + " synced ones");
            recoverMount(pauses, working);
        } else {
            Await.timePassesUntil(System.nanoTime() + OUTAGE.toNanos());
            victims.forEach(pauses ? ServerProcess::resume : ServerProcess::start);
            working.join();
            found = NumberedFiles.requirePrefix(seen, true);
            assertEquals(program == Program.RM ? 0 : NumberedFiles.COUNT, found);
        }
        System.out.printf(
                "%s %s %s at file %d: %d files are left%n",
                failure, interrupted ? "during" : "after", program, filesBefore, found);
        system.awaitHealthy();
        system.awaitFile(tree.getFileName().toString());
        Shell.run(system.mount(), "rm -rf " + tree.getFileName());
    }

    private List<ServerProcess> victims(Failure failure) {
        return switch (failure) {
            case MOUNT_KILLED, MOUNT_PAUSED -> List.of(system.mountProcess());
            case SUPERNODE_KILLED, SUPERNODE_PAUSED -> List.of(system.leadingSupernode());
            case NODE_KILLED -> List.of(system.leadingNode());
            case CLUSTER_KILLED, CLUSTER_PAUSED ->
                Stream.concat(Stream.of(system.leadingNode()), system.followingNodes().stream())
                        .distinct()
                        .toList();
        };
    }

    private CompletableFuture<Void> begin(int filesBefore) {
        boolean removes = program == Program.RM;
        Shell.run(tree, (removes ? extraction() + "; " : "") + "sync .");
        CompletableFuture<Void> working = CompletableFuture.runAsync(this::work, task -> new Thread(task).start());
        Path mark = NumberedFiles.file(tree, removes ? NumberedFiles.COUNT - filesBefore : filesBefore);
        Await.until("the program is under way", DEADLINE, () -> Files.exists(mark) != removes || working.isDone());
        if (working.isDone()) {
            working.join();
        }
        return working;
    }

    private void recoverMount(boolean paused, CompletableFuture<Void> working) {
        if (paused) {
            system.mountProcess().resume();
        }
        // With or without an error: it may have lost directories.
        Await.until("the program ends", DEADLINE, working::isDone);
        if (!paused) {
            Shell.run(sources, "fusermount -uz '" + system.mount() + "'");
            system.mountProcess().start();
        }
    }

    private String extraction() {
        return "tar -xf '" + sources + "/origin.tar'";
    }

    private void work() {
        switch (program) {
            case RENAMES -> IntStream.range(0, NumberedFiles.COUNT).forEach(this::writeAndRename);
            case TAR -> Shell.run(tree, extraction());
            case GIT -> Shell.run(tree, "git clone -q --no-local '" + sources + "/origin' .");
            case RM -> Shell.run(tree, "find . -mindepth 1 | sort -r | xargs -n 20 rm -d");
        }
    }

    private void writeAndRename(int number) {
        try {
            Path file = NumberedFiles.file(tree, number);
            Path directory = Files.createDirectories(file.getParent());
            Files.move(Files.writeString(directory.resolve("new"), NumberedFiles.contents(number)), file);
            if (number % SYNC_INTERVAL == 0) {
                try (FileChannel names = FileChannel.open(directory)) {
                    names.force(true);
                }
                synced = number + 1;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
