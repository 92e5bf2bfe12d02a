package io.dbfs.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.CommandFailure;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ServerUnitTest {
    @Test
    void aFileOfTheUnitsHasOne() {
        assertEquals("dbfs-supernode.service", unit("supernode", "/etc/dbfs/supernode.yaml"));
        assertEquals("dbfs-node@disk2.service", unit("node", "/etc/dbfs/disk2.yaml"));
        assertEquals(
                Path.of("dbfs-node@disk2.service.d/data.conf"), new ServerUnit("dbfs-node@disk2.service").dropIn());
    }

    @Test
    void aFileThatNoUnitReadsIsRefused() {
        for (String file : new String[] {"/etc/dbfs/other.yaml", "/srv/supernode.yaml"}) {
            assertThrows(CommandFailure.class, () -> unit("supernode", file));
        }
        for (String file : new String[] {"/etc/dbfs/disk2.conf", "/etc/dbfs/more/disk2.yaml"}) {
            assertThrows(CommandFailure.class, () -> unit("node", file));
        }
    }

    @Test
    void theUnitMayWriteToItsDiskOnceThatIsMounted() {
        String text = ServerUnit.dropInText(Path.of("/srv/100% \"full\""));
        assertTrue(text.contains("\nRequiresMountsFor=\"/srv/100%% \\\"full\\\"\"\n"), text);
        assertTrue(text.contains("\nReadWritePaths=\"/srv/100%% \\\"full\\\"\"\n"), text);
    }

    @Test
    void theUnitMayWriteBackupsAndStartsWithoutTheirDirectory() {
        assertEquals("ReadWritePaths=\"-/srv/backups\"\n", ServerUnit.backupsLine(Path.of("/srv/backups")));
        assertThrows(CommandFailure.class, () -> ServerUnit.backupsLine(Path.of("/home/me/backups")));
    }

    @Test
    void aDirectoryThatTheUnitCannotSeeIsRefused() {
        CommandFailure refused =
                assertThrows(CommandFailure.class, () -> ServerUnit.dropInText(Path.of("/home/me/disk2")));
        assertEquals(
                "data: /home/me/disk2: not accessible to the systemd unit (expected: a directory outside /home, /root, /run/user, /tmp,"
                        + " /var/tmp)",
                refused.getMessage());
    }

    private static String unit(String role, String file) {
        return ServerUnit.of(role, Path.of(file)).name();
    }
}
