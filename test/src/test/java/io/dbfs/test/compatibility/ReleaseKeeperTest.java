package io.dbfs.test.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.common.takeover.SharedMemory;
import io.dbfs.daemon.keeper.KeeperMain;
import io.dbfs.rpc.Channels;
import io.dbfs.test.compatibility.ReleaseFixture.Mounted;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Takes over the shared memory in which the daemon of a release has left the changes of scripts/lib/unflushed_changes.py. */
@Timeout(240)
@EnabledIf(value = "io.dbfs.daemon.process.User#isRoot", disabledReason = "not root: the stored files belong to root")
final class ReleaseKeeperTest {
    private static final int MEMORY_BYTES = 256 << 20;

    /** Fails unless the unflushed data of the file "overwritten" and the unflushed names have arrived. */
    private static final String CHECK = """
            python3 -c '
            expected = bytearray(b"".join(b"%d\\n" % n for n in range(1, 20_001)).ljust(150_000, b"\\0") + b"z" * 200_000)
            expected[50_000:50_009] = b"unflushed"
            assert open("overwritten", "rb").read() == expected'
            test "$(ls leased | xargs)" = 'directory renamed'
            test "$(cat leased/renamed)" = 'only in the journal'
            """;

    @TempDir
    Path scratch;

    static List<String> releases() throws IOException {
        return ReleaseFixture.namesWith("keeper.tar.gz");
    }

    /** The stored memory, followed by zeros. */
    private record StoredMemory(ByteBuffer bytes) implements SharedMemory {
        static StoredMemory map(Path file) throws IOException {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                return new StoredMemory(channel.map(FileChannel.MapMode.PRIVATE, 0, MEMORY_BYTES));
            }
        }

        @Override
        public long sizeBytes() {
            return bytes.capacity();
        }

        @Override
        public ByteBuffer slice(long offset, int length) {
            return bytes.slice(Math.toIntExact(offset), length).order(ByteOrder.nativeOrder());
        }

        @Override
        public void discard(long offset, long length) {
            // The pages are freed with the mapping.
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aSuccessorCommitsTheUnflushedChangesAndContinuesAnOpenFile(String release) throws IOException {
        ReleaseFixture fixture = ReleaseFixture.unpack(release, "keeper", scratch);
        KeptStore store = KeptStore.open(StoredMemory.map(fixture.resolve("memory")));
        for (RecordKind kind :
                List.of(RecordKind.WRITE, RecordKind.SEGMENT, RecordKind.JOURNAL_ENTRY, RecordKind.DEFERRED_CONTENTS)) {
            assertFalse(store.inherited(kind).isEmpty(), "the memory has no record of the kind " + kind);
        }
        Map<Long, Long> handleOfInode = store.inherited(RecordKind.HANDLE).stream()
                .collect(Collectors.toMap(KeptRecord::owner, KeptRecord::key, (older, newer) -> newer));

        try (StoredSystem system = new StoredSystem(fixture)) {
            system.start();
            try (DbfsFileSystem successor = DbfsFileSystem.connect(
                    fixture.plan(StoredSystem.SUPERNODE).config(),
                    new Channels(system.security()),
                    store,
                    Optional.empty())) {
                successor.takeOver();
                store.settle();
                try (Mounted other = system.mount()) {
                    assertEquals("flushed\nunflushed\n", other.run(CHECK + "cat appended"));

                    InodeId file = successor
                            .lookup(Caller.ROOT, InodeId.ROOT, Name.of("overwritten"))
                            .attributes()
                            .inode();
                    HandleId handle = new HandleId(Objects.requireNonNull(handleOfInode.get(file.value())));
                    successor.write(Caller.ROOT, file, handle, 0, ByteBuffer.wrap("continued".getBytes(UTF_8)));
                    successor.fsync(file, handle, false);
                    assertEquals("continued", other.run("head -c 9 overwritten"));
                }
            }
        }
    }

    /** Otherwise the other tests would pass without a takeover. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("releases")
    void theServersDoNotHaveTheUnflushedChanges(String release) throws IOException {
        try (StoredSystem system = new StoredSystem(ReleaseFixture.unpack(release, "keeper", scratch))) {
            system.start();
            try (Mounted mount = system.mount()) {
                assertEquals(
                        "flushed\n",
                        mount.run(
                                "seq 20000 | cmp - overwritten && test ! -e leased/renamed && test ! -e leased/directory && cat appended"));
            }
        }
    }

    /**
     * A connection to the kernel cannot be stored. A first daemon therefore provides one while no server runs, and its memory is replaced
     * between its death and the start of its successor.
     */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("releases")
    void aDaemonProcessTakesTheMemoryOverFromItsKeeper(String release) throws Exception {
        ReleaseFixture fixture = ReleaseFixture.unpack(release, "keeper", scratch);
        Path kept = Files.createDirectory(scratch.resolve("kept"));
        Process keeper = startKeeper(kept);
        try (StoredSystem system = new StoredSystem(fixture)) {
            Await.until(
                    "the daemon serves",
                    StoredSystem.TIMEOUT,
                    () -> Shell.tryRun(scratch, StoredSystem.TIMEOUT, "ls run/*.json")
                                    .status()
                            == 0);
            long daemon = keeper.children().findFirst().orElseThrow().pid();
            Shell.run(scratch, "kill -STOP " + keeper.pid());
            awaitState(keeper.pid(), "T");
            Shell.run(scratch, "kill -KILL " + daemon);
            awaitState(daemon, "Z");
            Shell.run(scratch, """
                    memory=$(find /proc/%1$d/fd -lname '/memfd:dbfs-state *' -print -quit)
                    fallocate --punch-hole --length $(stat -L -c %%s $memory) $memory
                    dd if=memory of=$memory bs=1M conv=notrunc status=none
                    kill -CONT %1$d
                    """.formatted(keeper.pid()));
            system.start();

            assertEquals("flushed\nunflushed\n", Shell.run(scratch, "cd kept\n" + CHECK + "cat appended"));
            try (Mounted other = system.mount()) {
                assertEquals("flushed\nunflushed\n", other.run(CHECK + "cat appended"));
            }
        } finally {
            List<ProcessHandle> daemons = keeper.descendants().toList();
            keeper.destroyForcibly().waitFor();
            daemons.forEach(ProcessHandle::destroyForcibly);
            Shell.tryRun(
                    scratch,
                    StoredSystem.TIMEOUT,
                    "umount --lazy --internal-only --no-canonicalize " + kept + "; chattr -i kept");
        }
    }

    /** Waits until all threads of a process are in a state of proc(5). */
    private void awaitState(long pid, String state) {
        Await.until(
                "process " + pid + " has the state " + state,
                StoredSystem.TIMEOUT,
                () -> Shell.run(
                                scratch,
                                "cat /proc/" + pid + "/task/*/status | awk '$1 == \"State:\" { print $2 }' | sort -u")
                        .strip()
                        .equals(state));
    }

    private Process startKeeper(Path mountPoint) throws IOException {
        String jvm = DbfsCommand.jvm().stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "));
        Path launcher =
                Files.writeString(scratch.resolve("dbfs"), "#!/bin/sh\nexec " + jvm + " io.dbfs.cli.Dbfs \"$@\"\n");
        String script =
                "chmod +x dbfs; DBFS_RUN=$PWD/run exec %s %s %s '' mount %s %s --wait -o security=$PWD/config/security"
                        .formatted(jvm, KeeperMain.class.getName(), launcher, StoredSystem.SUPERNODE, mountPoint);
        return new ProcessBuilder("sh", "-c", script)
                .directory(scratch.toFile())
                .redirectErrorStream(true)
                .redirectOutput(scratch.resolve("keeper.log").toFile())
                .start();
    }
}
