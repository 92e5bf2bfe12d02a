package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.HostNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A host with a process for each disk is merged, and then encrypted. */
@Timeout(900)
final class MergedHostIT {
    @Test
    void aMergeKeepsTheChunksAndTheQuorum(@TempDir Path directory) throws IOException {
        try (HostNetwork network = new HostNetwork()) {
            DiskHost host = withTwoProcesses(network, directory);
            String listChunks = "find two/chunks -name '*.chunk' -printf '%i %T@ %p\\n' | sort";
            String chunks = host.run(listChunks);
            assertFalse(chunks.isEmpty());
            assertTrue(host.network().tryDbfs("node", "merge").err().contains("one replica"));

            host.dbfs("node merge --force");
            // The command was interrupted before its last step.
            host.run("mv /etc/dbfs/disk2.yaml{.merged,}");
            host.dbfs("node merge --force");
            assertTrue(host.dbfs("node merge").contains("no storage processes to merge"));
            assertEquals(1, host.storageProcesses().size());
            assertEquals(chunks, host.run("test ! -e two/raft; " + listChunks));
            host.awaitNodes(1, " a-disk2 .*:7500 .* healthy +storage ");
            host.onMount("seq 500000 >after; sync after");

            assertTrue(host.network()
                    .tryDbfs("whatif", "--lose", "a")
                    .out()
                    .contains("all files of the cluster are lost"));

            String key = Pattern.compile("DBFS2-\\S+")
                    .matcher(host.dbfs("encryption enable"))
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group();
            host.run(
                    "grep -h directory_id one/disk1/KEYS two/KEYS | sort -u | wc -l | grep -x 2; test ! -e two/chunks");
            host.killStorage();
            host.startStorage();
            host.awaitNodes(2, " healthy ");
            host.dbfs("get /before @copy");
            host.onMount("cmp after " + DiskHost.DISKS + "copy");
            restoreWithALaterDisk(host, key);
        }
    }

    private static void restoreWithALaterDisk(DiskHost host, String key) throws IOException {
        host.run("umask 077; echo " + key + " >key");
        host.dbfs("backup create @backup");
        host.format("three");
        host.dbfs("node add @three");
        host.network().powerOff();
        String restore =
                "backup restore @backup /etc/dbfs/supernode.yaml /etc/dbfs/disk1.yaml --replace --recovery-key-file @key";

        var refused =
                host.network().tryDbfs(restore.replace("@", DiskHost.DISKS).split(" "));
        assertTrue(refused.err().contains("dbfs node detach --force a-disk3"), refused.err());
        assertEquals("", refused.out());

        host.dbfs("node detach --force a-disk3");
        host.dbfs(restore);
        host.network().spawn("supernode", "supernode", "-c", "/etc/dbfs/supernode.yaml");
        host.startStorage();
        host.awaitNodes(2, " healthy ");
        host.dbfs("get /after @restored");
        host.run("cmp copy restored");
    }

    @Test
    void aBackupFromBeforeTheMergeIsRestored(@TempDir Path directory) throws IOException {
        try (HostNetwork network = new HostNetwork()) {
            DiskHost host = withTwoProcesses(network, directory);
            host.dbfs("backup create @backup");
            host.dbfs("node merge --force");

            host.network().powerOff();
            host.dbfs("backup restore @backup /etc/dbfs/supernode.yaml /etc/dbfs/disk1.yaml --replace");
            host.network().spawn("supernode", "supernode", "-c", "/etc/dbfs/supernode.yaml");
            host.startStorage();
            host.await("status", status -> status.matches("(?s).* a +\\S+:7500 +healthy .*"));
            host.dbfs("node promote a");

            host.awaitNodes(1, " a-disk2 .*:7500 .* healthy +storage ");
            host.await("why /before", why -> why.contains("a-disk2"));
            host.dbfs("get /before @copy");
            host.run("seq 500000 | cmp - copy");
        }
    }

    @Test
    void aBackupFromBeforeTheMergeIsRestoredWithTheFormerProcesses(@TempDir Path directory) throws IOException {
        try (HostNetwork network = new HostNetwork()) {
            DiskHost host = withTwoProcesses(network, directory);
            host.dbfs("backup create @backup");
            host.run("cp /etc/dbfs/disk1.yaml unmerged.yaml");
            host.dbfs("node merge --force");
            host.network().powerOff();

            host.run("cp unmerged.yaml /etc/dbfs/disk1.yaml; mv /etc/dbfs/disk2.yaml{.merged,}");
            host.dbfs(
                    "backup restore @backup /etc/dbfs/supernode.yaml /etc/dbfs/disk1.yaml /etc/dbfs/disk2.yaml --replace");
            host.network().spawn("supernode", "supernode", "-c", "/etc/dbfs/supernode.yaml");
            host.network().spawn("second", "node", "-c", "/etc/dbfs/disk2.yaml");
            host.startStorage();

            host.awaitNodes(2, " healthy +(leader|voter) ");
            host.dbfs("get /before @copy");
            host.run("seq 500000 | cmp - copy");
        }
    }

    private static DiskHost withTwoProcesses(HostNetwork network, Path directory) throws IOException {
        DiskHost host = new DiskHost(network.start(directory, "a").get(0));
        host.format("one", "two");
        host.dbfs("init --data @one");
        host.dbfs("node add @two --port 7510");
        host.run("ln -s one/log log");
        host.awaitNodes(2, " (leader|voter) ");
        host.dbfs("mount " + host.network().mount() + " --daemon");
        host.onMount("seq 500000 >before; sync before");
        return host;
    }
}
