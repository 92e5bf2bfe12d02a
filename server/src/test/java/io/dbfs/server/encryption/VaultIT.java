package io.dbfs.server.encryption;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.DataDirectoryException;
import io.dbfs.daemon.process.User;
import io.dbfs.proto.DirectoryKeys;
import io.dbfs.proto.ReportDirectoryReply;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Encrypted directories on ext4 images. It needs root. */
@Timeout(1200)
final class VaultIT {
    private static final ByteString RECOVERY = ByteString.copyFrom(Arrays.copyOf(new byte[] {9}, 32));
    private static final Map<String, String> FILES = Map.of(
            "IDENTITY",
            "format 4\nrole node\ngroup main\n",
            "NODE",
            "1",
            "chunks/a/1",
            "first",
            "chunks/a/2",
            "second",
            "state/log",
            "third");

    @TempDir
    Path directory;

    private int shell(String script) throws Exception {
        Process shell = new ProcessBuilder("sh", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("output").toFile()))
                .start();
        // The timeout of the class does not apply to dynamic tests.
        if (!shell.waitFor(Duration.ofMinutes(10))) {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
            throw new AssertionError("the script hangs: " + script);
        }
        return shell.exitValue();
    }

    private void run(String script) throws Exception {
        assertEquals(0, shell(script), script + "\n" + Files.readString(directory.resolve("output")));
    }

    @BeforeEach
    void createDisk() throws Exception {
        assumeTrue(User.isRoot());
        run("mkdir disk; truncate -s 16M image; mkfs.ext4 -q -b 4096 -O encrypt image; mount -o loop image disk");
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            Path path = directory.resolve("disk/data").resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
    }

    @AfterEach
    void unmount() throws Exception {
        run("! mountpoint -q disk || umount disk");
    }

    private static ServerStorage storage(Path disk) {
        return ServerStorage.ofSupernode(
                disk.resolve("data"),
                new LocalKey(LocalKey.Kind.MANAGED_FILE, disk.resolve("key").toString()),
                new EncryptionMark(disk));
    }

    /** Converts the directory on a disk and rotates its key, or continues to. */
    public static void main(String[] arguments) throws IOException {
        try (ServerStorage storage = storage(Path.of(arguments[0]))) {
            if (!storage.open(() -> false).endsWith(Vault.CONTENTS)) {
                storage.encrypt(
                        storage.wrappingKey(),
                        DirectoryKeys.newBuilder().setGeneration(1).build(),
                        () -> false);
            }
            storage.follow(ReportDirectoryReply.newBuilder()
                    .setRecoveryKey(RECOVERY)
                    .setGeneration(2)
                    .build());
        }
    }

    private void requireWhole(String when) throws IOException {
        Path disk = directory.resolve("disk");
        main(new String[] {disk.toString()});
        try (ServerStorage storage = storage(disk)) {
            Path contents = storage.open(() -> false);
            for (Map.Entry<String, String> file : FILES.entrySet()) {
                assertEquals(file.getValue(), Files.readString(contents.resolve(file.getKey())), when);
            }
        }
        assertTrue(Files.notExists(disk.resolve("data/chunks")), when);
        assertTrue(Files.notExists(disk.resolve("data/encrypted/NODE")), "the key has left the kernel");
        assertEquals(1, Files.readAllLines(disk.resolve("key")).size(), when);
    }

    /** Every step ends with fsync. A copy of the image lacks whatever the kernel has not written yet, as after a power loss. */
    @TestFactory
    Stream<DynamicTest> aKillOrAPowerLossAtAnyStepLeavesADirectoryThatUnlocks() throws Exception {
        run("umount disk; cp image original");
        String program = Path.of(System.getProperty("java.home"), "bin/java")
                + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData"
                + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -cp '"
                + System.getProperty("java.class.path") + "' " + VaultIT.class.getName() + " "
                + directory.resolve("disk");
        AtomicBoolean hasNextStep = new AtomicBoolean(true);
        // JUnit runs each test before it asks for the next.
        return Stream.iterate(1, _ -> hasNextStep.getAndSet(false), step -> step + 1)
                .map(step -> dynamicTest("step " + step, () -> hasNextStep.set(killAt(step, program))));
    }

    /** Checks the directory after a kill at this step. Returns false if the program has fewer steps. */
    private boolean killAt(int step, String program) throws Exception {
        run("cp original image; mount -o loop,commit=3600 image disk");
        boolean killed =
                shell("strace -f -o /dev/null -e trace=fsync -e inject=fsync:signal=KILL:when=" + step + " " + program)
                        != 0;
        run("cp image unpowered");
        requireWhole("kill at step " + step);
        run("umount disk; mount -o loop unpowered disk");
        requireWhole("power loss at step " + step);
        run("umount disk");
        assertTrue(step < 100, Files.readString(directory.resolve("output")));
        assertTrue(killed || step > 20, "steps: " + step);
        return killed;
    }

    private String refusal() throws IOException {
        try (ServerStorage storage = storage(directory.resolve("disk"))) {
            return assertThrows(DataDirectoryException.class, () -> storage.open(() -> false))
                    .toString();
        }
    }

    @Test
    void aWrongOrMissingPartIsRefusedAndNothingIsCreated() throws Exception {
        requireWhole("at first");
        run("mv disk/key disk/right");
        assertTrue(refusal().contains("key is missing"), refusal());
        run("test ! -e disk/key; echo 0123456789abcdef0123456789abcdef >disk/key");
        assertTrue(refusal().contains("cannot be unlocked with the key file"), refusal());
        run("mv disk/right disk/key; mv disk/data/KEYS disk");
        assertTrue(refusal().contains("KEYS is missing"), refusal());
        run("mv disk/KEYS disk/data; mv disk/data/encrypted disk");
        assertTrue(refusal().contains("encrypted is missing"), refusal());
        run("mv disk/encrypted disk/data");
        assertThrows(
                DataDirectoryException.class, () -> DataDirectory.open(directory.resolve("disk/data"), "node", "main"));
        requireWhole("at last");
    }

    @Test
    void aKeyInsideTheDirectoryIsRefused() throws IOException {
        Path disk = directory.resolve("disk");
        try (ServerStorage storage = storage(disk).needing(List.of(disk.resolve("data/key")))) {
            assertTrue(assertThrows(DataDirectoryException.class, storage::wrappingKey)
                    .toString()
                    .contains("cannot be inside it"));
        }
    }

    private Vault createVault(byte[] wrappingKey) throws IOException {
        Vault vault = Vault.create(directory.resolve("disk/data"), wrappingKey, DirectoryKeys.getDefaultInstance());
        return vault.orClose(() -> vault.convert(() -> false));
    }

    /** Closes a vault, and returns what that logs. */
    private static String logOfClosing(Vault vault) throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger(Vault.class);
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        logger.addAppender(events);
        try {
            vault.close();
        } finally {
            logger.detachAppender(events);
        }
        return events.list.stream().map(ILoggingEvent::getFormattedMessage).collect(Collectors.joining("\n"));
    }

    @Test
    void removingAKeyLogsNothing() throws IOException {
        assertEquals("", logOfClosing(createVault(new byte[32])));
    }

    @Test
    void removingAKeyWarnsOfAnOpenFile() throws IOException {
        Vault vault = createVault(new byte[32]);
        try (InputStream open = Files.newInputStream(vault.contents().resolve("NODE"))) {
            String log = logOfClosing(vault);
            assertEquals('1', open.read());
            assertTrue(
                    log.contains("still open")
                            && log.contains(
                                    "(process " + ProcessHandle.current().pid() + ")"),
                    log);
        }
    }

    @Test
    void removingAKeyWarnsThatAnotherUserHasAddedIt() throws Exception {
        byte[] wrappingKey = new byte[32];
        Vault vault = createVault(wrappingKey);
        Files.write(
                directory.resolve("raw-key"),
                Vault.unwrap(vault.keys(), List.of(wrappingKey)).orElseThrow());
        run("""
                python3 -c 'import fcntl, os, struct
                ADD_KEY = 0xc0506617
                key, disk = open("raw-key", "rb").read(), os.open("disk", os.O_RDONLY)
                os.setuid(65534)
                fcntl.ioctl(disk, ADD_KEY, struct.pack("I36xI36x", 2, len(key)) + key)'
                """);
        String log = logOfClosing(vault);
        assertEquals("1", Files.readString(vault.contents().resolve("NODE")));
        assertTrue(log.contains("another user"), log);
    }
}
