package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.Caller;
import io.dbfs.common.ExitCode;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.Refusals;
import io.dbfs.common.fs.FileSystem.Created;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.SetContentsOperation;
import io.dbfs.rpc.Channels;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands that walk and check a whole system, on one in memory. */
@Timeout(300)
final class SystemChecksTest {
    private static final int READ_WRITE = 02;
    private static final List<AutoCloseable> SYSTEM = new ArrayList<>();
    private static String supernode = "";
    private static String cluster = "";

    @BeforeAll
    static void start() throws IOException {
        SupernodeServer names = MemorySupernode.start("127.0.0.1:0");
        SYSTEM.add(0, names);
        supernode = names.address();
        MemoryCluster nodes = MemoryCluster.start("local", 3, List.of(supernode));
        SYSTEM.add(0, nodes);
        cluster = nodes.leaderAddress();
        DbfsFileSystem mount = DbfsFileSystem.connect(MountConfig.of(List.of(supernode), "/mnt", "localhost", "test"));
        SYSTEM.add(0, mount);
        InodeId projects = directory(mount, InodeId.ROOT, "projects");
        InodeId deep = directory(mount, projects, "deep");
        InodeId plan = file(mount, projects, "plan", 3_000_000);
        file(mount, deep, "small", 100);
        file(mount, deep, "empty", 0);
        mount.link(Caller.ROOT, plan, deep, Name.of("second name"));
        // The name that the inode's record had is gone: another one takes its place.
        mount.link(Caller.ROOT, plan, deep, Name.of("third name"));
        mount.unlink(Caller.ROOT, projects, Name.of("plan"));
        mount.link(Caller.ROOT, plan, projects, Name.of("plan"));
        mount.unlink(Caller.ROOT, deep, Name.of("third name"));
        mount.makeSymlink(Caller.ROOT, deep, Name.of("link"), new byte[] {'x'});
    }

    private static InodeId directory(DbfsFileSystem mount, InodeId parent, String name) {
        return mount.makeDirectory(Caller.ROOT, parent, Name.of(name), 0755)
                .attributes()
                .inode();
    }

    private static InodeId file(DbfsFileSystem mount, InodeId parent, String name, int bytes) {
        Created file = mount.create(Caller.ROOT, parent, Name.of(name), 0644, READ_WRITE);
        InodeId inode = file.entry().attributes().inode();
        mount.write(Caller.ROOT, inode, file.opened().handle(), 0, ByteBuffer.allocate(bytes));
        mount.fsync(inode, file.opened().handle(), false);
        mount.flush(inode, file.opened().handle());
        mount.release(inode, file.opened().handle());
        return inode;
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable one : SYSTEM) {
            one.close();
        }
    }

    private static CommandRun run(String... command) {
        return CommandRun.of(
                Stream.concat(Arrays.stream(command), Stream.of("--supernodes", supernode, "--timeout", "60s"))
                        .toArray(String[]::new));
    }

    private static String succeed(String... command) {
        CommandRun run = run(command);
        assertEquals(0, run.status(), run.out() + run.err());
        return run.out();
    }

    /** A restore leaves the tree that it has replaced there for a moment, or for longer if its gateway is killed. */
    @Test
    void fsckCountsTheNamesAmongTheTransfers() {
        try (DbfsFileSystem mount =
                DbfsFileSystem.connect(MountConfig.of(List.of(supernode), "/other", "localhost", "test"))) {
            Name name = Name.of("replaced");
            mount.link(Caller.ROOT, file(mount, InodeId.ROOT, "replaced", 0), InodeId.TRANSFERS, name);
            try {
                succeed("fsck");
            } finally {
                mount.unlink(Caller.ROOT, InodeId.TRANSFERS, name);
                mount.unlink(Caller.ROOT, InodeId.ROOT, name);
            }
        }
    }

    @Test
    void duCountsFilesWithSeveralNamesOnce() {
        JsonArray rows =
                JsonParser.parseString(succeed("du", "/projects", "--json")).getAsJsonArray();
        JsonObject all = rows.get(0).getAsJsonObject();
        assertEquals("/projects", all.get("path").getAsString());
        assertEquals(3, all.get("files").getAsLong());
        assertEquals(1, all.get("others").getAsLong());
        assertEquals(3_000_100, all.get("bytes").getAsLong());
        assertEquals(2, rows.size());
        String text = succeed("du", "/", "--depth", "2");
        assertTrue(text.contains("/projects/deep"), text);
        assertTrue(run("du", "/nothing").err().get(0).contains("/nothing: no such file or directory"));
    }

    /** A file without a name, as a supernode leaves them that was restored from a backup. */
    private static void putStray(long inode) {
        ContentsOperation operation = ContentsOperation.newBuilder()
                .setSetContents(
                        SetContentsOperation.newBuilder().setInode(inode).setSize(5))
                .build();
        try (Channels channels = new Channels()) {
            ContentsOutcome outcome = ContentsGrpc.newBlockingStub(channels.control(cluster))
                    .withDeadlineAfter(60, TimeUnit.SECONDS)
                    .execute(operation);
            Refusals.check(outcome.getRefusal());
        }
    }

    @Test
    void fsckFindsContentsWithoutANameAndDeletesThemOnRequest() {
        assertTrue(succeed("fsck").contains("no inconsistencies"));
        putStray(1L << 40);
        CommandRun found = run("fsck");
        assertEquals(1, found.status(), found.out());
        assertTrue(found.out().contains("inode " + (1L << 40) + ": has 0 B in cluster local"), found.out());
        assertEquals(1, run("fsck", "--json").status(), "it changes nothing");
        assertTrue(succeed("fsck", "--repair").contains("; deleted"));
        JsonObject clean = JsonParser.parseString(succeed("fsck", "--json")).getAsJsonObject();
        assertEquals(0, clean.get("found").getAsLong());
        assertTrue(clean.get("names").getAsLong() >= 7, clean.toString());
    }

    @Test
    void gcShowsWhatWaits() {
        assertTrue(succeed("gc", "--dry-run").contains("cluster local: "));
        JsonObject report = JsonParser.parseString(succeed("gc", "--json")).getAsJsonObject();
        JsonObject local = report.getAsJsonArray("clusters").get(0).getAsJsonObject();
        assertTrue(local.get("searching").getAsBoolean(), report.toString());
    }

    @Test
    void doctorWorksBesideARunningSystem(@TempDir Path config) throws IOException {
        Files.writeString(config.resolve("client.yaml"), "supernodes: [" + supernode + "]\n");
        Files.writeString(
                config.resolve("supernode.yaml"),
                "role: supernode\naddress: " + supernode + "\ndata: " + config.resolve("data") + "\n");
        CommandRun run = CommandRun.of("doctor", "--json", "--config", config.toString());
        assertTrue(run.status() <= 1, run.err().toString());
        assertTrue(run.out().contains("in use by a dbfs server"), run.out());
        assertTrue(run.out().contains("all processes run the same version as this host"), run.out());
    }

    @Test
    void infoDescribesFilesAndDirectories() {
        JsonObject file = JsonParser.parseString(succeed("info", "/projects/plan", "--json"))
                .getAsJsonObject();
        assertEquals("0644", file.get("mode").getAsString());
        assertEquals(2, file.get("links").getAsInt());
        JsonObject contents = file.getAsJsonObject("contents");
        assertEquals(3_000_000, contents.get("bytes").getAsLong());
        assertEquals("local", contents.get("cluster").getAsString());
        assertTrue(contents.get("chunks").getAsInt() > 0, file.toString());
        assertTrue(succeed("info", "/projects").contains("3 files"));
        assertTrue(succeed("info", "/projects/deep/link").contains("symlink"));
    }

    @Test
    void whatifCountsTheQuorumOfTheSupernode() {
        CommandRun run = run("whatif", "--lose", supernode);
        assertEquals(ExitCode.DEGRADED, run.status(), run.err().toString());
        assertTrue(run.out().contains("unavailable: 0 of its 1 voting processes remain"), run.out());
    }

    @Test
    void aBackupNeedsItsParentDirectory(@TempDir Path directory) {
        Path parent = directory.resolve("missing");
        assertEquals(
                List.of("dbfs: " + parent + ": no such directory; create it with: mkdir -p " + parent),
                run("backup", "create", parent.resolve("monday").toString()).err());
    }
}
