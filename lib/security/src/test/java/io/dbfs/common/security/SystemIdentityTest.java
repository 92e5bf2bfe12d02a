package io.dbfs.common.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.FsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SystemIdentityTest {
    private static final String OURS = "11111111-1111-1111-1111-111111111111";
    private static final String THEIRS = "22222222-2222-2222-2222-222222222222";

    @TempDir
    Path directory;

    @Test
    void theIdSurvivesARestartAndNeverChanges() throws IOException {
        storedIn("data", "chunks").adopt(OURS);

        SystemIdentity restarted = storedIn("chunks");

        assertThrows(FsException.class, () -> restarted.adopt(THEIRS));
        assertEquals(OURS, restarted.id());
    }

    @Test
    void directoriesOfDifferentSystemsAreRefused() throws IOException {
        storedIn("data").adopt(OURS);
        storedIn("chunks").adopt(THEIRS);

        assertThrows(DataDirectoryException.class, () -> storedIn("data", "chunks"));
    }

    @Test
    void aDamagedLabelIsNotMistakenForAMissingOne() throws IOException {
        Files.write(directory.resolve("SYSTEM"), new byte[] {-1, 0});

        assertThrows(DataDirectoryException.class, () -> storedIn("."));
    }

    @Test
    void anEmbeddedClientFollowsItsServerButCannotGiveItAnId() {
        SystemIdentity server = new SystemIdentity();
        SystemIdentity idle = server.forEmbeddedClient();
        server.forEmbeddedClient().adopt(THEIRS);
        server.adopt(OURS);

        assertEquals(OURS, idle.id());
    }

    @Test
    void refusalsAreBoundedAndExpire() {
        AtomicLong now = new AtomicLong();
        ForeignPeers peers = new ForeignPeers(now::get);
        for (int host = 0; host <= ForeignPeers.HOSTS_MAX; host++) {
            peers.add("host" + host, "another system");
        }
        assertEquals(ForeignPeers.HOSTS_MAX, peers.recent().size());

        now.addAndGet(ForeignPeers.KEPT.toNanos());
        assertEquals(List.of(), peers.recent());
    }

    private SystemIdentity storedIn(String... names) throws IOException {
        SystemIdentity identity = new SystemIdentity();
        identity.storeIn(List.of(names).stream().map(directory::resolve).toList());
        return identity;
    }
}
