package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.HostNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three hosts with two disks each, and a directory with the policy 4+2. */
@Timeout(600)
final class ErasureCodingIT {
    private static final HostNetwork NETWORK = new HostNetwork();
    private static final String INTACT = "survives the loss of any 2 disks or any one host";
    private static final String SHARDS = " -ignore_readdir_race -name '8*.chunk'";
    private static final long FILE_BYTES = 16 << 20;

    @TempDir
    static Path directory;

    private static List<DiskHost> hosts;
    private static DiskHost first;
    private static DiskHost guest;
    /** Stays true if a restore or the preparation of a test fails. Each later test would wait for the system in vain. */
    private static boolean mayBeBroken;

    @BeforeAll
    @Timeout(900)
    static void createSystem() throws IOException {
        List<DiskHost> all = NETWORK.start(directory, "a", "b", "c", "guest").stream()
                .map(DiskHost::new)
                .toList();
        hosts = all.subList(0, 3);
        guest = all.get(3);
        first = hosts.get(0);
        for (DiskHost host : hosts) {
            host.format("one", "two");
            String setup =
                    (host.equals(first) ? "init" : "join " + HostNetwork.token(first.dbfs("token create --role node")))
                            + " --disk @one --disk @two";
            host.dbfs(setup + " --no-start");
            host.run("echo 'dead_after: 12s' >>/etc/dbfs/disk1.yaml");
            host.dbfs(setup);
        }
        first.dbfs("snapshot schedule --off");
        first.dbfs("mount " + first.network().mount() + " --daemon");
        first.run("head -c " + FILE_BYTES + " /dev/urandom >original");
    }

    @AfterAll
    static void destroySystem() {
        NETWORK.close();
    }

    @BeforeEach
    void writeAFile() {
        assumeFalse(mayBeBroken, "an earlier test has left the system unusable");
        mayBeBroken = true;
        first.awaitNodes(9, " healthy ");
        // The tests count chunks, and a slow upload is committed in more parts.
        Await.until("the file has two chunks", DiskHost.WITHIN, () -> {
            first.onMount("rm -rf cold; mkdir cold; sync . cold");
            Await.until("all chunks are deleted", DiskHost.WITHIN, () -> storedBytes() == 0);
            first.dbfs("put @original /cold/file");
            return hosts.stream()
                            .flatMap(host -> host.run("find one two -ignore_readdir_race -name '*.chunk'")
                                    .lines())
                            .count()
                    == 2 * 2;
        });
        mayBeBroken = false;
    }

    private static long storedBytes() {
        return hosts.stream()
                .flatMap(host -> host.run("find one two -ignore_readdir_race -name '*.chunk' -printf '%b\\n'")
                        .lines())
                .mapToLong(blocks -> 512 * Long.parseLong(blocks))
                .sum();
    }

    private static void encode() {
        String forecast = first.dbfs("policy set /cold --erasure 4+2 --after 1s --recursive");
        assertTrue(forecast.contains(INTACT) && forecast.contains("saves 25 %"), forecast);
        awaitEncoded();
    }

    private static void awaitEncoded() {
        Await.until("only shards are stored", DiskHost.WITHIN, () -> {
            long stored = storedBytes();
            return stored >= 1.5 * FILE_BYTES && stored <= 1.55 * FILE_BYTES;
        });
        first.await("status", status -> status.contains("2 chunks, 16.0 MiB stored in 24.0 MiB; " + INTACT));
    }

    private static void verify(String file) {
        first.dbfs("get " + file + " @copy");
        first.run("cmp original copy; rm copy");
    }

    private static void damage(DiskHost host, String disks) {
        host.run("find " + disks + SHARDS
                + " -exec dd if=/dev/zero of={} bs=64 count=1 conv=notrunc,fsync status=none \\;");
    }

    @Test
    void anUnsafeShapeIsRefusedWithThoseThatFit() {
        DbfsCommand.Result refusal = first.network().tryDbfs("policy set /cold --erasure 6+3".split(" "));
        assertEquals(1, refusal.status());
        assertTrue(refusal.err().contains("fewer data shards: 2+1, 4+2"), refusal.err());
        assertEquals(
                2,
                first.network()
                        .tryDbfs("cluster set main --erasure 4".split(" "))
                        .status());
        assertTrue(first.network()
                .tryDbfs("policy set /cold --replicas 3 --erasure 2+1".split(" "))
                .err()
                .contains("--yes"));
        assertFalse(first.dbfs("policy show /cold").contains("erasure"));
    }

    @Test
    void theReportsExplainAClustersDefaultThatDoesNotApplyYet() {
        first.dbfs("cluster set main --erasure 4+2 --after 7d");
        try {
            // The next command already compares with the new default.
            DbfsCommand.Result weaker =
                    first.network().tryDbfsResident("cluster set main --erasure 2+1 --after 7d".split(" "));
            assertTrue(weaker.err().contains("data survives 2 disk failures"), weaker.toString());
            String policy = first.dbfs("policy show /cold");
            assertTrue(policy.contains("default of cluster main, files are erasure-coded as 4+2 after 7d"), policy);
            first.await("why /cold/file", why -> why.contains("too new or too short for the shape"));
        } finally {
            first.dbfs("cluster set main --erasure default --yes");
        }
        assertFalse(first.dbfs("policy show /cold").contains("erasure"));
    }

    @Test
    void anEncodedFileStaysWritableAndFollowsItsPolicy() {
        first.dbfs("snapshot create before");
        try {
            first.onMount("head -c 1 cold/file >/dev/null");
            encode();
            first.onMount("cmp cold/file " + DiskHost.DISKS + "original; cp cold/file cold/clone; sync cold/clone");
            first.onMount(
                    "printf changed | dd of=cold/file bs=1 seek=2097150 conv=notrunc,fsync status=none; grep -q changed cold/file");
            first.dbfs("policy set /cold --erasure 2+1 --after 1s --recursive --yes");
            first.await("why /cold/file", why -> why.contains("2+1 shards") && !why.contains("4+2"));
            first.onMount("cmp .snapshots/before/cold/file " + DiskHost.DISKS + "original");
            first.dbfs("policy set /cold --erasure default --recursive");
            first.await("status", status -> !status.contains("Encoded as"));
            verify("/cold/clone");
        } finally {
            first.dbfs("snapshot delete before");
        }
    }

    /** Chunks of the first length are not worth encoding, and those of the second one need 20 % of padding. */
    @ParameterizedTest
    @ValueSource(strings = {"100K", "1064K"})
    void aFileThatWasSyncedOftenTakesNoMoreSpace(String bytesPerSync) {
        first.onMount("rm cold/file; split --filter 'cat >>cold/file; sync cold/file' -b " + bytesPerSync + " "
                + DiskHost.DISKS + "original");
        encode();
        verify("/cold/file");
    }

    @Test
    void aQuotaCountsTheSizeOfAnEncodedFile() {
        first.dbfs("quota set /cold --bytes 20M");
        encode();
        first.await("quota list", list -> list.contains("16.0 MiB"));
        first.onMount("dd if=/dev/urandom of=cold/more bs=1M count=2 conv=fsync status=none; rm cold/file");
        first.await("quota list", list -> list.contains(" 2.0 MiB"));
        first.dbfs("quota remove /cold");
    }

    @Test
    void aFileIsReadWhileAHostIsDown() throws IOException {
        encode();
        assertTrue(first.dbfs("info /cold/file").contains("2 erasure-coded chunks, 0 chunks with 2 replicas"));
        assertTrue(first.dbfs("whatif --lose b-disk1,c-disk2").contains("no file is lost"));
        hosts.get(2).killStorage();
        try {
            verify("/cold/file");
            first.await("status", status -> status.contains("survives no further failure"));
            first.await("why /cold/file", why -> why.contains("dead: c-disk1, c-disk2"));
            String scrub = first.network().tryDbfs("scrub", "/cold/file").err();
            assertTrue(scrub.contains("4 shards or replicas are damaged or missing"), scrub);
            first.onMount("cmp cold/file " + DiskHost.DISKS + "original");
        } finally {
            hosts.get(2).startStorage();
        }
        awaitEncoded();
    }

    @Test
    void stoppedNodesLowerTheToleratedFailures() throws IOException {
        encode();
        hosts.get(2).stopStorage();
        try {
            first.await(
                    "status",
                    status -> status.contains("survives no further failure")
                            && status.contains("not responding: c-disk1, c-disk2\n"));
            first.await(
                    "why /cold/file",
                    why -> why.contains("4 shards are readable")
                            && why.contains("counted as failed: c, c-disk1, c-disk2\n"));
            JsonObject report =
                    JsonParser.parseString(first.dbfs("why /cold/file --json")).getAsJsonObject();
            assertEquals(0, report.getAsJsonArray("dead_voters").size());
            assertEquals(1, report.getAsJsonArray("unresponsive_voters").size());
            JsonObject group = report.getAsJsonArray("groups").get(0).getAsJsonObject();
            assertEquals(3, group.getAsJsonArray("hosts").size());
            assertEquals(2, group.getAsJsonArray("responding_hosts").size());
        } finally {
            hosts.get(2).startStorage();
        }
        first.await("status", status -> status.contains(INTACT) && !status.contains("not responding"));
    }

    @Test
    void twoBadShardsAreRepairedAndThreeAreReported() {
        encode();
        damage(hosts.get(1), "one");
        hosts.get(2).run("find two" + SHARDS + " -delete");
        verify("/cold/file");
        first.dbfs("scrub start");
        first.dbfs("gc");
        awaitEncoded();
        first.dbfs("fsck");
        damage(first, "one two");
        hosts.get(1).run("find two" + SHARDS + " -exec truncate -s 0 {} \\; -delete");
        assertEquals(1, first.network().tryDbfs("scrub", "/cold/file").status());
        first.onMount("! cat cold/file 2>/tmp/error >/dev/null; grep -q 'Input/output error' /tmp/error");
        first.await("status --lost", lost -> lost.contains("/cold/file"));
        first.await("fsck", report -> report.contains("/cold/file"));
        first.await("whatif --lose c-disk1", forecast -> forecast.contains("already unreadable: 2"));
        String scrub = first.network().tryDbfs("scrub", "/cold/file").err();
        assertTrue(scrub.contains("6 shards or replicas are damaged or missing"), scrub);
    }

    @Test
    void aDrainWithoutASpareDiskFallsBackToReplicas() {
        encode();
        DbfsCommand.Result drain = first.network().tryDbfs("node drain b-disk2 --wait".split(" "));
        try {
            assertEquals(0, drain.status(), drain.err());
            assertTrue(drain.err().contains("cannot hold the shape 4+2"), drain.err());
            first.await("status", status -> !status.contains("Encoded as"));
            verify("/cold/file");
        } finally {
            first.dbfs("node undrain b-disk2");
        }
        awaitEncoded();
    }

    @Test
    void aBackupFromBeforeTheEncodingFindsTheShards() throws IOException {
        Path backup = directory.resolve("backup");
        first.dbfs("backup create --keep-snapshot 0 " + backup);
        encode();
        mayBeBroken = true;
        hosts.forEach(DiskHost::killStorage);
        hosts.forEach(host -> host.dbfs("backup restore --replace " + backup + " /etc/dbfs/disk1.yaml"));
        for (DiskHost host : hosts) {
            host.startStorage();
        }
        Await.until(
                "the chunks are decoded, because the backup has no policy",
                DiskHost.WITHIN,
                () -> hosts.stream()
                        .allMatch(host -> host.run("find one two" + SHARDS).isBlank()));
        verify("/cold/file");
        mayBeBroken = false;
    }

    @Test
    void anExportReadsEncodedFilesAndPacks() {
        encode();
        first.onMount("mkdir cold/small; head -c 2M " + DiskHost.DISKS
                + "original | split -b 16K - cold/small/; sync cold/small/*");
        first.dbfs("gc");
        first.await("why /cold/small/ca", why -> why.contains("4+2 shards"));
        first.dbfs("export create cold --path /cold");
        guest.dbfs("join " + HostNetwork.token(first.dbfs("token create --role mount --export cold")));
        guest.dbfs("mount " + guest.network().mount() + " --daemon");
        damage(hosts.get(1), "one two");

        assertEquals(
                first.run("(cat original; head -c 2M original) | sha256sum"),
                guest.onMount("cat file small/* | sha256sum"));
    }
}
