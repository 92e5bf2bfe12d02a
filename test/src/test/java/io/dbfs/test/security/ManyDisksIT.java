package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.disk.ImageDisks;
import io.dbfs.test.harness.HostNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three hosts, each with a disk for the metadata, an SSD and a hard disk in one storage process. */
@Timeout(900)
final class ManyDisksIT {
    private static final HostNetwork NETWORK = new HostNetwork();
    private static final int NODES = 9;

    @TempDir
    static Path directory;

    private static List<DiskHost> hosts;
    private static DiskHost first;
    private static DiskHost second;

    @BeforeAll
    @Timeout(900)
    static void createSystem() throws IOException {
        hosts = NETWORK.start(directory, "a", "b", "c", "d").stream()
                .map(DiskHost::new)
                .toList();
        first = hosts.get(0);
        second = hosts.get(1);
        for (DiskHost host : hosts.subList(0, 3)) {
            host.format("metadata", "fast", "slow");
            String setup =
                    (host.equals(first) ? "init" : "join " + HostNetwork.token(first.dbfs("token create --role node")))
                            + " --disk @fast --disk hdd:@slow";
            host.dbfs(setup + " --no-start");
            host.run("echo 'dead_after: 12s' >>/etc/dbfs/disk1.yaml");
            host.dbfs(setup);
        }
        first.dbfs("mount " + first.network().mount() + " --daemon");
    }

    @AfterAll
    static void destroySystem() {
        NETWORK.close();
    }

    @BeforeEach
    void awaitHealth() {
        first.awaitNodes(NODES, " healthy ");
        first.awaitNodes(3, " (leader|voter) .* 0 B +ssd \\(metadata\\)");
    }

    /** Writes a file of ten chunks. */
    private static void write(String file) {
        first.onMount("for i in $(seq 10); do seq 200000 >>" + file + "; sync " + file + "; done");
    }

    private static void verify(String file) {
        first.dbfs("get /" + file + " @copy");
        first.run("for i in $(seq 10); do seq 200000; done | cmp - copy; rm copy");
    }

    @Test
    void aDiskIsAddedAndRemovedWithoutARestartOrAnotherRaftMember() {
        List<String> processes = second.storageProcesses();
        second.format("added");
        second.dbfs("node add @added");
        first.awaitNodes(7, ":7500 .* healthy +storage ");
        assertTrue(first.dbfs("node list").matches("(?s).* b-disk2 .* b-disk3 .* c .*"));
        first.await("status", status -> status.matches("(?s).* b-disk2 .* b-disk3 .* c .*"));
        write("spread");
        assertEquals(1, second.network().tryDbfs("node", "detach", "b-disk3").status());
        first.dbfs("node drain b-disk3 --wait");
        first.dbfs("node remove b-disk3");
        second.dbfs("node detach b-disk3");
        assertTrue(second.network()
                .tryDbfs("node", "add", DiskHost.DISKS + "added")
                .err()
                .contains("to reuse the disk"));
        second.run("umount added");
        verify("spread");
        assertEquals(1, processes.size());
        assertEquals(processes, second.storageProcesses());
    }

    @Test
    void aHostLeavesWithAllOfItsDisks() {
        DiskHost fourth = hosts.get(3);
        fourth.format("metadata", "fast", "slow");
        String join =
                "join " + HostNetwork.token(first.dbfs("token create --role node")) + " --disk @fast --disk hdd:@slow";
        fourth.run("touch slow/LOCK; echo 00000000-0000-0000-0000-000000000001 > slow/SYSTEM");
        String refusal = fourth.network()
                .tryDbfs(join.replace("@fast", DiskHost.DISKS + "fast")
                        .replace("@slow", DiskHost.DISKS + "slow")
                        .split(" "))
                .err();
        assertTrue(refusal.contains("another DBFS system"), refusal);
        fourth.run("rm slow/LOCK slow/SYSTEM");
        fourth.dbfs(join);
        first.awaitNodes(NODES + 3, " healthy ");
        write("left");

        fourth.dbfs("leave");

        first.awaitNodes(0, " d(-disk[12])? ");
        assertEquals(List.of(), fourth.storageProcesses());
        verify("left");
    }

    @Test
    void dataIsPlacedByClassAndMovesWithAge() {
        first.onMount("mkdir hot; sync hot");
        first.dbfs("policy set /hot --replicas 3");
        assertEquals(
                2,
                first.network()
                        .tryDbfs("policy set /hot --class ssd --move-to ssd --after 1d".split(" "))
                        .status());
        first.dbfs("policy set /hot --class ssd --move-to hdd --after 7d");
        write("hot/file");
        String placed = first.dbfs("why /hot/file");
        assertTrue(
                placed.contains("3 replicas on ssd") && placed.contains(", ssd)") && !placed.contains(", hdd)"),
                placed);

        first.dbfs("policy set /hot --class ssd --move-to hdd --after 1s --recursive");
        first.await(
                "why /hot/file",
                why -> why.contains("3 replicas") && why.contains(", hdd)") && !why.contains(", ssd)"));
        verify("hot/file");
        assertTrue(first.dbfs("status").contains("Space by class: ssd "));
        first.onMount("[ $(stat -f -c %b hot) -lt $(($(stat -f -c %b .) / 2)) ]");
    }

    @Test
    void smallFilesAreStoredOnSsdsWithoutAPolicy() {
        first.onMount("mkdir small; for i in $(seq 20); do seq 10000 >small/$i; done; sync small/*");

        for (int file : List.of(5, 10, 15)) {
            first.await("why /small/" + file, why -> why.contains(", ssd)") && !why.contains(", hdd)"));
        }
    }

    @Test
    void aHostWithoutACertificateForCommandsIsToldSo() {
        assertTrue(second.network().tryDbfs("node", "list").err().contains("only the certificates of a storage node"));
    }

    @Test
    void commandsSelectAllDisksOfAHost() {
        write("drained");
        assertTrue(first.dbfs("whatif --lose b").contains("without b, b-disk1, b-disk2"));

        first.dbfs("node drain b --all-disks --wait");
        first.awaitNodes(3, " b(-disk[12])? .* drained ");
        verify("drained");
        first.dbfs("node undrain b --all-disks");
    }

    @Test
    void aMetadataDiskThatHangsOnTheLeaderFailsAlone() {
        String name = first.dbfs("node list")
                .lines()
                .filter(line -> line.contains(" leader "))
                .findFirst()
                .orElseThrow()
                .strip()
                .split(" +", -1)[1];
        DiskHost leader = hosts.get(name.charAt(0) - 'a');
        try {
            survives(leader, "metadata-hang", "fsfreeze -f metadata", name + ": .* not responding");
        } finally {
            leader.run("fsfreeze -u metadata");
        }
        awaitHealth();
    }

    @Test
    void aMetadataDiskWithErrorsFailsAlone() throws IOException {
        survives(second, "metadata-errors", ImageDisks.shutdown("metadata"), "b: /var/lib/dbfs/metadata");

        second.killStorage();
        second.run("umount metadata");
        second.mount("metadata");
        second.startStorage();
        awaitHealth();
    }

    private static void survives(DiskHost host, String file, String fault, String finding) {
        write(file);
        host.run(fault);
        write(file + "-later");
        first.await("health", Pattern.compile("DISK_FAILED +node " + finding).asPredicate());
        first.awaitNodes(1, " DEAD \\(disk failed\\) ");
        first.awaitNodes(NODES - 1, " healthy ");
        first.await("status", status -> status.contains(" 0 under-replicated"));
        verify(file);
        verify(file + "-later");
    }

    @Test
    void aDiskWithErrorsFailsAloneAndReturnsAfterItsRepair() {
        survives(second, "errors", ImageDisks.shutdown("slow"), "b-disk2: /var/lib/dbfs/slow \\(/dev/loop");
        assertTrue(first.dbfs("node list").contains("Disk b-disk2 is out of service"));
        String diagnosis = second.network().tryDbfs("doctor").out();
        assertTrue(diagnosis.contains("not writable") && diagnosis.contains("in use by a dbfs server"), diagnosis);
        second.run("umount slow");
        assertTrue(second.network()
                .tryDbfs("node", "add", DiskHost.DISKS + "slow")
                .err()
                .contains("mount it, or first remove"));
        first.await("health", findings -> findings.contains("not mounted"));
        assertEquals("", second.run("ls -A slow"));
        second.mount("slow");
        awaitHealth();
    }

    @Test
    void aDiskThatHangsFailsAlone() {
        try {
            survives(second, "hang", "fsfreeze -f fast", "b-disk1: .* not responding");
            String diagnosis = second.network().tryDbfs("doctor").out();
            assertTrue(diagnosis.contains("no response to a write"), diagnosis);
        } finally {
            second.run("fsfreeze -u fast");
        }
        awaitHealth();
    }

    @Test
    void aProcessStartsWithoutItsMetadataOrADiskAndWritesNothingUnderneath() throws IOException {
        second.killStorage();
        second.run("umount metadata slow");
        second.startStorage();
        first.await(
                "health",
                findings -> findings.contains("node b: /var/lib/dbfs/metadata")
                        && findings.contains("node b-disk2: /var/lib/dbfs/slow"));
        first.awaitNodes(1, " b-disk1 .* healthy ");
        write("boot");
        assertEquals("", second.run("find metadata slow -mindepth 1"));
        second.mount("metadata");
        second.mount("slow");
        awaitHealth();
        verify("boot");
    }

    @Test
    void aProcessStartsWithFullDisksAndUsesThemWhenThereIsSpace() throws IOException {
        write("before-full");
        second.killStorage();
        second.run(
                "for disk in metadata slow; do fallocate -l 2G $disk/filler || cat /dev/zero >>$disk/filler || true; done");
        try {
            second.startStorage();
            first.await(
                    "health",
                    Pattern.compile("DISK_FULL +node b-disk2.*/var/lib/dbfs/slow \\(/dev/loop")
                            .asPredicate());
            first.awaitNodes(2, " b-disk[12] .* healthy ");
            String diagnosis = second.network().tryDbfs("doctor").out();
            assertTrue(diagnosis.contains("free up space") && !diagnosis.contains("kernel log"), diagnosis);
            write("full");
            verify("before-full");
        } finally {
            second.run("rm metadata/filler slow/filler");
        }
        awaitHealth();
        first.await("health", findings -> !findings.contains("DISK_F"));
        verify("full");
    }
}
