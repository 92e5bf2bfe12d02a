package io.dbfs.test.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.common.DirectoryLabel;
import io.dbfs.common.FileTrees;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.daemon.process.User;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.runtime.CommandEntry;
import io.dbfs.machine.runtime.LogEntry;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.proto.JournalEntry;
import io.dbfs.proto.NamesCommand;
import io.dbfs.raft.log.LogRecord;
import io.dbfs.raft.log.SegmentLog;
import io.dbfs.raft.rocksdb.RocksKvStore;
import io.dbfs.raft.rocksdb.RocksOptions;
import io.dbfs.search.NameStore;
import io.dbfs.server.LocalSystem;
import io.dbfs.test.compatibility.ReleaseFixture.Mounted;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.lucene.store.FSDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the data directories and backups of every supported release, which scripts/packaging/release-data wrote and stopped with SIGKILL. */
@Timeout(240)
final class ReleaseDataTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    // Addresses identify Raft members, so the servers must use those in the fixtures.
    private static final String UP_SUPERNODE = "127.0.0.1:19901";
    private static final String UP_GATEWAY = "127.0.0.1:19903";
    private static final String SECURED_SUPERNODE = StoredSystem.SUPERNODE;
    private static final String SECURED_GATEWAY = "127.0.0.1:19800";

    private static final String MODIFY = """
            mkdir fresh && for i in $(seq 20); do echo "new $i" > many/new$i; done
            mv many/f2 fresh/ && rm many/f1 many/new1 && echo appended >> docs/sub/large && sync . many fresh docs/sub/large
            """;

    @TempDir
    Path scratch;

    static List<String> releasesWithoutTls() throws IOException {
        return ReleaseFixture.names(false);
    }

    static List<String> releasesWithTls() throws IOException {
        return ReleaseFixture.names(true);
    }

    @ParameterizedTest
    @MethodSource("releasesWithoutTls")
    void dataOfFeatureLevel0IsReadBeforeAndAfterTheUpgradeIsFinalized(String release) throws Exception {
        ReleaseFixture fixture = unpackAsRoot(release);
        Path identity = fixture.resolve("data/supernode/IDENTITY");
        try (LocalSystem system = LocalSystem.start(fixture.resolve("data"))) {
            try (Mounted mount = fixture.mount(system.supernode(), TransportSecurity.off())) {
                mount.assertMatches("files");
            }
            system.awaitCertificates();
            assertTrue(new SecurityDirectory(fixture.resolve("data/security")).has(Role.NODE), "certificates exist");
            assertTrue(Files.readString(identity).startsWith("format 2\n"), "the old release can still open the data");

            Await.until(
                    "the upgrade is finalized",
                    TIMEOUT,
                    () -> succeeds("upgrade", "finalize", "--supernodes", UP_SUPERNODE));
            Await.until("the gateway serves files", TIMEOUT, () -> succeeds("ls", "--at", UP_GATEWAY, "/"));
            Await.until(
                    "the format has changed",
                    TIMEOUT,
                    () -> !Files.readString(identity).startsWith("format 2\n"));
            Await.until("the CA is adopted", TIMEOUT, () -> succeeds("cert", "list", "--supernodes", UP_SUPERNODE));
            assertReadableAndWritable(fixture, "files", UP_SUPERNODE, TransportSecurity.off());
        }
    }

    @ParameterizedTest
    @MethodSource("releasesWithTls")
    void aKilledSystemWithTlsIsRecovered(String release) throws Exception {
        ReleaseFixture fixture = unpackAsRoot(release);
        Path identity = fixture.resolve("data/supernode/IDENTITY");
        String stored = Files.readString(identity);
        try (StoredSystem system = new StoredSystem(fixture)) {
            system.start();
            try (Mounted mount = system.mount()) {
                mount.assertMatches("files");
                if (ReleaseFixture.namesWith(StoredFeatures.MARKER).contains(release)) {
                    new StoredFeatures(fixture, system).assertPresent(mount);
                }
            }
            assertEquals(stored, Files.readString(identity), "the old release can still open the data");
            system.finalizeUpgrade();
            assertSecuredSystemMatches(fixture, "files");
            Await.until(
                    "the stored search index has the latest names",
                    TIMEOUT,
                    () -> dbfs("find", "--name", "moved", "--fresh", "--at", SECURED_GATEWAY)
                            .contains("/later/sub/moved"));
        }
    }

    /** A server would rebuild an index that it cannot read, and could not answer searches until then. */
    @Test
    void theSearchIndexOpensWithItsNames() throws IOException {
        Path index = unpackAsRoot("0.3.0").resolve("data/supernode/search");
        try (NameStore store = new NameStore(FSDirectory.open(index))) {
            assertTrue(store.names() > 0, "the index has names");
        }
    }

    @ParameterizedTest
    @MethodSource("releasesWithTls")
    void aBackupIsVerifiedAndRestored(String release) throws IOException {
        ReleaseFixture fixture = unpackAsRoot(release);
        String backup = fixture.resolve("backup").toString();
        assertJsonIncludes(fixture.expected("backup-verify.json"), dbfs("backup", "verify", backup, "--json"));

        FileTrees.delete(fixture.resolve("data/supernode"));
        for (String metadata : List.of("disk1/raft", "disk1/state", "disk2/raft", "disk2/state")) {
            FileTrees.delete(fixture.resolve("data/" + metadata));
        }
        for (Path file : configurationFiles(fixture)) {
            dbfs("backup", "restore", backup, file.toString());
        }
        try (InProcessServers servers = new InProcessServers()) {
            servers.start(configurationFiles(fixture));
            assertSecuredSystemMatches(fixture, "backup-files");
        }
    }

    /** Later releases store a system ID from the start. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = "0.2.0")
    void dataWithoutASystemIdIsKeptFromAnEmptySupernodeAndGetsAnIdWhenFinalized(String release) throws IOException {
        ReleaseFixture fixture = unpackAsRoot(release);
        Path supernode = fixture.resolve("data/supernode");
        Path chunks = fixture.resolve("data/disk1/chunks");
        Path disk = Files.move(supernode, scratch.resolve("disk"));
        try (InProcessServers servers = new InProcessServers()) {
            servers.start(configurationFiles(fixture));
            Await.until(
                    "the health error is reported",
                    TIMEOUT,
                    () -> DbfsCommand.runInProcess(
                                    scratch.resolve("config/security"), "health", "--supernodes", SECURED_SUPERNODE)
                            .out()
                            .contains("holds files of a namespace that this supernode does not have"));
            assertEquals("", DirectoryLabel.SYSTEM.read(chunks));
        }

        FileTrees.delete(supernode);
        Files.move(disk, supernode);
        try (InProcessServers servers = new InProcessServers()) {
            servers.start(configurationFiles(fixture));
            TransportSecurity security = new SecurityDirectory(fixture.resolve("config/security"))
                    .open(Role.MOUNT)
                    .identified();
            try (Mounted mount = fixture.mount(SECURED_SUPERNODE, security)) {
                assertEquals("", DirectoryLabel.SYSTEM.read(supernode));
                Await.until(
                        "the upgrade is finalized",
                        TIMEOUT,
                        () -> succeeds("upgrade", "finalize", "--supernodes", SECURED_SUPERNODE));
                Await.until(
                        "the running mount has the id",
                        TIMEOUT,
                        () -> !security.system().id().isEmpty());
                Await.until(
                        "the node has the id",
                        TIMEOUT,
                        () -> DirectoryLabel.SYSTEM
                                .read(chunks)
                                .equals(security.system().id()));
                mount.assertMatches("files");
            }
        }
    }

    /** Otherwise {@link #aKilledSystemWithTlsIsRecovered} would not cover the formats of both the database and the log. */
    @ParameterizedTest
    @MethodSource("releasesWithTls")
    void theLogHasLeaseBatchesThatAreNotInTheDatabase(String release) throws IOException {
        ReleaseFixture fixture = ReleaseFixture.unpack(release, scratch);
        long applied;
        try (RocksKvStore database =
                RocksKvStore.open(fixture.resolve("data/supernode/state"), RocksOptions.defaults(), damage -> {
                    throw new AssertionError(damage);
                })) {
            applied = database.appliedIndex();
        }
        assertTrue(applied > 0, "the database is empty");

        List<JournalEntry> pending = new ArrayList<>();
        SegmentLog.open(fixture.resolve("data/supernode/raft/log"), Runnable::run, record -> {
                    if (record.index() > applied) {
                        pending.addAll(journalEntries(record));
                    }
                })
                .close();
        long operations = pending.stream().filter(JournalEntry::hasDecided).count();
        // scripts/packaging/release-data creates 30 files after the last Raft snapshot.
        assertTrue(operations >= 30, "operations in lease batches after index " + applied + ": " + operations);
    }

    private static List<JournalEntry> journalEntries(LogRecord record) {
        if (record.kind() == EntryType.ENTRY_TYPE_DATA_VALUE
                && LogEntry.decode(record.bytes(), new SupernodeMachine()) instanceof CommandEntry<?> entry
                && entry.proposal().command() instanceof MessageCommand<?, ?> command
                && command.message() instanceof NamesCommand names) {
            return names.getLease().getBatch().getEntriesList();
        }
        return List.of();
    }

    private ReleaseFixture unpackAsRoot(String release) throws IOException {
        assumeTrue(User.isRoot(), "not root: the stored files belong to root");
        return ReleaseFixture.unpack(release, scratch);
    }

    private static Path[] configurationFiles(ReleaseFixture fixture) {
        return Stream.of("supernode", "disk1", "disk2")
                .map(server -> fixture.resolve("config/" + server + ".yaml"))
                .toArray(Path[]::new);
    }

    private void assertSecuredSystemMatches(ReleaseFixture fixture, String description) throws IOException {
        TransportSecurity security = new SecurityDirectory(fixture.resolve("config/security")).open(Role.MOUNT);
        assertReadableAndWritable(fixture, description, SECURED_SUPERNODE, security);
        for (String subject : List.of("user", "export", "cert")) {
            assertJsonIncludes(
                    fixture.expected(subject + "-list.json"),
                    dbfs(subject, "list", "--json", "--supernodes", SECURED_SUPERNODE));
        }
        // The old CA signs its successor, so this proves that its stored private key can be decrypted.
        dbfs("cert", "rotate-ca", "--supernodes", SECURED_SUPERNODE);
    }

    /** Compares all files, modifies old directories and files, and reads the result through a new mount. */
    private void assertReadableAndWritable(
            ReleaseFixture fixture, String description, String supernode, TransportSecurity security)
            throws IOException {
        String modified;
        try (Mounted mount = fixture.mount(supernode, security)) {
            mount.assertMatches(description);
            mount.run(MODIFY);
            modified = mount.describe();
        }
        try (Mounted mount = fixture.mount(supernode, security)) {
            assertEquals(modified, mount.describe());
            assertEquals(
                    "file 2\nnew 20\nappended\n", mount.run("cat fresh/f2 many/new20 && tail -n 1 docs/sub/large"));
        }
        dbfs("fsck", "--supernodes", supernode);
    }

    static void assertJsonIncludes(String expected, String actual) {
        JsonElement old = JsonParser.parseString(expected);
        assertEquals(old, withoutNewFields(JsonParser.parseString(actual), old));
    }

    private static JsonElement withoutNewFields(JsonElement current, JsonElement old) {
        if (current instanceof JsonObject object && old instanceof JsonObject oldObject) {
            object.keySet().retainAll(oldObject.keySet());
            object.asMap().forEach((name, value) -> withoutNewFields(value, oldObject.get(name)));
        } else if (current instanceof JsonArray array && old instanceof JsonArray oldArray) {
            for (int i = 0; i < Math.min(array.size(), oldArray.size()); i++) {
                withoutNewFields(array.get(i), oldArray.get(i));
            }
        }
        return current;
    }

    private boolean succeeds(String... arguments) {
        dbfs(arguments);
        return true;
    }

    /** Runs a command with the certificates of the fixture, if it has any, and returns its output. */
    private String dbfs(String... arguments) {
        DbfsCommand.Result result = DbfsCommand.runInProcess(scratch.resolve("config/security"), arguments);
        assertEquals(
                0, result.status(), () -> "dbfs " + String.join(" ", arguments) + ": " + result.out() + result.err());
        return result.out();
    }
}
