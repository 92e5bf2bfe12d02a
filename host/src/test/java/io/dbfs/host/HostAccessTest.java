package io.dbfs.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parts of the commands for files that need no gateway. */
final class HostAccessTest {
    @TempDir
    Path directory;

    @Test
    void theUsersFileNamesTheGatewaysBeforeTheHosts() throws IOException {
        Path user = directory.resolve("user.yaml");
        Path host = Files.writeString(directory.resolve("host.yaml"), "gateways: [a:7600, b:7600]\n");
        List<Path> files = List.of(user, host);
        assertEquals(List.of("a:7600", "b:7600"), HostSettings.of(files).gateways());

        Files.writeString(user, "gateways: c:7600\n");
        assertEquals(List.of("c:7600"), HostSettings.of(files).gateways());

        Files.writeString(user, "gateway: c:7600\n");
        String refused = String.valueOf(
                assertThrows(ConfigException.class, () -> HostSettings.of(files).gateways())
                        .getMessage());
        assertTrue(refused.endsWith("user.yaml:1: gateway: unknown key (expected: gateways?)"), refused);
        assertEquals(
                List.of(), HostSettings.of(List.of(directory.resolve("none"))).gateways());
    }

    @Test
    void theCallerIsTheEffectiveUserWithAllGroups() throws IOException {
        assertEquals(
                "1001:100,27,4",
                CallerIds.of(
                        List.of("Name:\tjava", "Uid:\t0\t1001\t0\t0", "Gid:\t0\t100\t0\t0", "Groups:\t27 100 4 ")));
        assertEquals("0:0", CallerIds.of(List.of("Uid:\t0\t0\t0\t0", "Gid:\t0\t0\t0\t0", "Groups:\t ")));
    }
}
