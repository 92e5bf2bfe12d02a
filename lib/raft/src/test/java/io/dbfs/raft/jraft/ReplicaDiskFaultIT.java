package io.dbfs.raft.jraft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.dbfs.common.DataDirectoryException;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.ReplicaHealth.State;
import io.dbfs.machine.memory.BytesMachine;
import io.dbfs.testing.LiveFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplicaDiskFaultIT {
    private static final long CLIENT = 7;

    @TempDir
    Path directory;

    private TestReplicas replicas;
    private long sequence;

    @BeforeEach
    void startReplicas() throws IOException {
        replicas = new TestReplicas(directory.resolve("group"), 3, RegisterMachine.create(), ReadMode.LEASE);
    }

    @AfterEach
    void stopReplicas() {
        replicas.close();
    }

    @Test
    void aReplicaWhoseDiskWasFullTakesPartAgainWhenThereIsSpace() throws IOException {
        proposeMany(10);
        String victim = aFollower();
        replicas.faults().fill(victim);
        proposeMany(10);
        awaitState(victim, State.HALTED);
        TestReplicas.await("the reason", () -> health(victim).contains("0 MiB left") ? "said" : "");
        // Two of three replicas continue.
        proposeMany(10);
        replicas.faults().free(victim);
        awaitState(victim, State.RUNNING);
        replicas.awaitSameDigest();

        // Its vote counts: with another replica stopped, the two are a majority.
        String other = replicas.addresses().stream()
                .filter(address -> !address.equals(victim) && !address.equals(replicas.awaitLeader()))
                .findFirst()
                .orElseThrow();
        replicas.stop(other);
        proposeMany(10);
        replicas.awaitSameDigest();
        assertEquals("", replicas.fatal(victim));
    }

    @Test
    void aReplicaOnAFileSystemThatWasFullTakesPartAgain() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root mounts a small file system");
        proposeMany(3);
        replicas.awaitSameDigest();
        String victim = aFollower();
        Path home = replicas.directory(victim);
        replicas.stop(victim);
        Path moved = home.resolveSibling("moved");
        Files.move(home, moved);
        Files.createDirectory(home);
        run("mount", "-t", "tmpfs", "-o", "size=160m", "tmpfs", home.toString());
        try {
            run("cp", "-a", moved + "/.", home.toString());
            replicas.start(victim);
            replicas.awaitSameDigest();
            Path ballast = home.resolve("ballast");
            replicas.stop(victim);
            fill(ballast);
            replicas.start(victim);
            assertEquals(State.HALTED, replicas.group(victim).health().state());

            // This is less than one log segment.
            run("truncate", "-s", "-3M", ballast.toString());
            for (int restart = 0; restart < 3; restart++) {
                replicas.stop(victim);
                replicas.start(victim);
                assertEquals(State.RUNNING, replicas.group(victim).health().state());
                proposeMany(3);
                replicas.awaitSameDigest();
            }

            fill(ballast);
            String value = "v".repeat(60_000);
            TestReplicas.await("a replica that halts", () -> {
                propose("append b" + sequence + " " + value);
                return replicas.group(victim).health().state() == State.HALTED ? "halted" : "";
            });
            Files.delete(ballast);
            awaitState(victim, State.RUNNING);
            proposeMany(3);
            replicas.awaitSameDigest();
            replicas.stop(victim);
        } finally {
            replicas.stop(victim);
            run("umount", "-l", home.toString());
        }
    }

    @Test
    void aLeaderWhoseDiskFailsIsReplacedAndComesBack() throws IOException {
        proposeMany(5);
        String leader = replicas.awaitLeader();
        replicas.faults().breakDisk(leader);
        proposeMany(5);
        awaitState(leader, State.HALTED);
        replicas.faults().mendDisk(leader);
        awaitState(leader, State.RUNNING);
        replicas.awaitSameDigest();
    }

    @Test
    void aReplicaWithADamagedLogIsFilledAgainByTheOthers() throws IOException {
        proposeMany(20);
        replicas.awaitSameDigest();
        String victim = aFollower();
        replicas.stop(victim);
        damageLog(victim);
        proposeMany(20);

        replicas.start(victim);
        assertEquals(State.REFILLING, replicas.group(victim).health().state());
        proposeMany(20);
        awaitState(victim, State.RUNNING);

        replicas.awaitSameDigest();
        assertEquals(1, setAside(victim, "log.damaged-"));
        // The recovered data survives a restart.
        replicas.stop(victim);
        replicas.start(victim);
        assertEquals(State.RUNNING, replicas.group(victim).health().state());
        replicas.awaitSameDigest();
    }

    @Test
    void aReplicaWithADamagedStateIsFilledAgainBySnapshot() throws Exception {
        proposeMany(20);
        String victim = aFollower();
        for (String address : replicas.addresses()) {
            replicas.group(address).snapshot().get();
        }
        replicas.awaitSameDigest();
        replicas.stop(victim);
        try (Stream<Path> files = Files.walk(replicas.directory(victim).resolve("state"))) {
            for (Path file : files.filter(path -> path.getFileName().toString().startsWith("MANIFEST"))
                    .toList()) {
                Files.write(file, new byte[100]);
            }
        }

        replicas.start(victim);
        assertEquals(State.REFILLING, replicas.group(victim).health().state());
        awaitState(victim, State.RUNNING);

        replicas.awaitSameDigest();
        assertEquals(1, setAside(victim, "state.damaged-"));
    }

    @Test
    void aRunningReplicaWhoseStateIsFoundDamagedIsFilledAgain() throws Exception {
        proposeMany(20);
        String victim = aFollower();
        for (String address : replicas.addresses()) {
            replicas.group(address).snapshot().get();
        }
        replicas.awaitSameDigest();
        replicas.group(victim).verifyState();
        assertEquals(State.RUNNING, replicas.group(victim).health().state());
        // One that is just being written may be empty still.
        List<Path> tables = LiveFiles.withSuffix(replicas.directory(victim).resolve("state"), ".sst").stream()
                .filter(path -> path.toFile().length() > 0)
                .toList();
        assertTrue(!tables.isEmpty());
        for (Path table : tables) {
            // Its first block, which has data.
            flip(table, 10);
        }

        replicas.group(victim).verifyState();
        awaitFilledAgain(victim, "state.damaged-");

        proposeMany(5);
        replicas.awaitSameDigest();
    }

    @Test
    void aReplicaWhoseLogWasRemovedIsFilledAgain() throws IOException {
        proposeMany(20);
        replicas.awaitSameDigest();
        String victim = aFollower();
        replicas.stop(victim);
        Path home = replicas.directory(victim);
        Files.move(home.resolve("log"), home.resolve("elsewhere"));

        replicas.start(victim);
        assertEquals(State.REFILLING, replicas.group(victim).health().state());
        awaitState(victim, State.RUNNING);

        replicas.awaitSameDigest();
    }

    @Test
    void aReplicaWhoseDiskWasReplacedIsFilledBeforeItVotes() throws IOException {
        proposeMany(20);
        replicas.awaitSameDigest();
        String victim = aFollower();
        replicas.stop(victim);
        Files.move(replicas.directory(victim), directory.resolve("lost"));

        replicas.replaceLost(victim);
        replicas.start(victim);
        assertEquals(State.REFILLING, replicas.group(victim).health().state());
        awaitState(victim, State.RUNNING);

        replicas.awaitSameDigest();
        assertThrows(DataDirectoryException.class, () -> replicas.replaceLost(victim));
    }

    @Test
    void aReplicaThatLostItsLogDoesNotElectOneThatLacksWhatItAcknowledged() throws IOException {
        proposeMany(5);
        replicas.awaitSameDigest();
        String leader = replicas.awaitLeader();
        List<String> followers = replicas.addresses().stream()
                .filter(address -> !address.equals(leader))
                .toList();
        String behind = followers.get(0);
        String victim = followers.get(1);
        // Acknowledged only by the leader and the damaged replica.
        replicas.stop(behind);
        proposeMany(20);
        String digest = replicas.awaitSameDigest();
        replicas.stop(victim);
        replicas.stop(leader);
        damageLog(victim);

        replicas.start(behind);
        replicas.start(victim);
        awaitState(victim, State.REFILLING);
        // The two are a majority by number, and would elect the outdated one.
        long end = System.nanoTime()
                + TestReplicas.ELECTION_TIMEOUT.multipliedBy(15).toNanos();
        TestReplicas.await("end of several elections", () -> {
            assertTrue(
                    replicas.addresses().stream()
                            .noneMatch(address ->
                                    replicas.group(address).leadership().leads()),
                    "a replica leads that lacks what was acknowledged");
            return System.nanoTime() >= end ? "over" : "";
        });

        replicas.start(leader);
        awaitState(victim, State.RUNNING);
        assertEquals(content(digest), content(replicas.awaitSameDigest()));
    }

    @Test
    void aSingleReplicaWithADamagedLogIsNotStarted() throws IOException {
        replicas.close();
        replicas = new TestReplicas(directory.resolve("single"), 1, RegisterMachine.create(), ReadMode.LEASE);
        proposeMany(5);
        String only = replicas.addresses().get(0);
        replicas.stop(only);
        Path damaged = damageLog(only);

        String said = String.valueOf(
                assertThrows(IOException.class, () -> replicas.start(only)).getMessage());

        assertTrue(said.startsWith(damaged + " is damaged: it has records up to index "), said);
        assertTrue(said.contains("at offset "), said);
        assertTrue(said.contains("from a backup"), said);
        assertEquals(0, setAside(only, "log.damaged-"));
    }

    /** Bytes of small files are in the log with their commits. */
    @Test
    void aLeaderThatFindsItsLogDamagedIsReplacedAndFilledAgain() throws IOException {
        proposeMany(5);
        String behind = aFollower();
        replicas.stop(behind);
        propose("append inline bytes-of-a-small-file");
        // More than are kept in memory.
        proposeMany(200);
        String leader = replicas.awaitLeader();
        flipIn(leader, "bytes-of-a-small-file");

        long last = replicas.appliedIndex(leader);
        // It needs the damaged entry, which the leader has to read.
        replicas.start(behind);
        TestReplicas.await("the damage found, or another leader whose log is intact", () -> {
            boolean caughtUp = replicas.appliedIndex(behind) >= last;
            return caughtUp || setAside(leader, "log.damaged-") == 1 ? "done" : "";
        });
        if (setAside(leader, "log.damaged-") == 0) {
            // On a slow machine another one leads by now; then it is found at the next start.
            replicas.stop(leader);
            replicas.start(leader);
        }
        awaitFilledAgain(leader, "log.damaged-");

        proposeMany(5);
        replicas.awaitSameDigest();
    }

    /** Flips a bit of this text in a running replica's log. */
    private void flipIn(String address, String text) throws IOException {
        try (Stream<Path> files = Files.list(replicas.directory(address).resolve("log"))) {
            for (Path file : files.toList()) {
                int at = Files.readString(file, StandardCharsets.ISO_8859_1).indexOf(text);
                if (at >= 0) {
                    flip(file, at);
                    return;
                }
            }
        }
        throw new AssertionError("the log of " + address + " does not have " + text);
    }

    /** Waits until a replica has set aside what is damaged, and has caught up again. */
    private void awaitFilledAgain(String address, String setAside) {
        // The mark is there before anything is set aside, and until the replica has caught up.
        Path refilling = replicas.directory(address).resolve("refilling");
        TestReplicas.await(
                setAside + " of " + address + ", filled again",
                () -> setAside(address, setAside) == 1 && Files.notExists(refilling) ? "done" : "");
        awaitState(address, State.RUNNING);
    }

    private void awaitState(String address, State state) {
        TestReplicas.await(
                state + " of " + address, () -> replicas.group(address).health().state() == state ? "reached" : "");
    }

    private String health(String address) {
        return replicas.group(address).health().detail();
    }

    private long setAside(String address, String prefix) {
        try (Stream<Path> files = Files.list(replicas.directory(address))) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void flip(Path file, long offset) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            assertEquals(1, channel.read(one, offset));
            one.put(0, (byte) (one.get(0) ^ 1)).flip();
            assertEquals(1, channel.write(one, offset));
        }
    }

    /** Flips a bit in the last record of a stopped replica's log. */
    private Path damageLog(String address) throws IOException {
        try (Stream<Path> files = Files.list(replicas.directory(address).resolve("log"))) {
            Path newest = files.filter(file -> file.getFileName().toString().matches("[0-9a-f]{16}"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(newest);
            int last = bytes.length - 1;
            while (bytes[last] == 0) {
                last--;
            }
            flip(newest, last);
            return newest;
        }
    }

    /** A digest without the index, which elections raise. */
    private static String content(String digest) {
        return digest.substring(digest.indexOf(':') + 1);
    }

    private void proposeMany(int count) {
        for (int i = 0; i < count; i++) {
            propose("append k" + i % 9 + " v" + i);
        }
    }

    private void propose(String command) {
        sequence++;
        replicas.propose(new Proposal<>(CLIENT, sequence, sequence, BytesMachine.command(command)));
    }

    private static void fill(Path file) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocate(1 << 20);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (true) {
                channel.write(zeros.rewind());
            }
        } catch (IOException e) {
            assertTrue(String.valueOf(e.getMessage()).contains("No space left"), e.toString());
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).inheritIO().start();
        assertEquals(0, process.waitFor(), String.join(" ", command));
    }

    private String aFollower() {
        String leader = replicas.awaitLeader();
        return replicas.addresses().stream()
                .filter(address -> !address.equals(leader))
                .findFirst()
                .orElseThrow();
    }
}
