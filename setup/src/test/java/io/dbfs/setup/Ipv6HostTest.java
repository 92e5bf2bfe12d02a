package io.dbfs.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.config.ConfigException;
import io.dbfs.server.Servers;
import io.dbfs.server.SupernodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class Ipv6HostTest {
    @TempDir
    Path directory;

    @Test
    void theGeneratedFilesCanBeRead() throws IOException {
        HostPlan plan = new HostPlan("a", "fd77::1", 7400, directory, directory, List.of());
        Files.writeString(plan.supernodeFile(), plan.firstSupernodeText());
        Files.writeString(plan.nodeFile(), plan.firstNodeText(List.of(plan.supernode(), "b:7400"), 2));

        assertEquals(
                "[fd77::1]:7400",
                SupernodeSettings.read(plan.supernodeFile()).self().apiAddress());
        assertEquals(
                "[fd77::1]:7501", Servers.listening("node", plan.nodeFile()).raft());
    }

    @Test
    void anAddressWithoutQuotesGetsAHint() throws IOException {
        for (String line :
                List.of("address: [fd77::1]:7400", "members: [[::1]:7400]", "members: [a:7400, [::1]:7400]")) {
            Path file = Files.writeString(directory.resolve("supernode.yaml"), "role: supernode\n" + line + "\n");
            String message = assertThrows(ConfigException.class, () -> SupernodeSettings.read(file))
                    .getMessage();
            assertTrue(String.valueOf(message).matches(".*:2: .*IPv6 address in quotes.*"), message);
        }
    }

    @Test
    void loopbackLinkLocalAndTemporaryAddressesAreNotChosen() {
        List<String> table = List.of(
                "00000000000000000000000000000001 01 80 10 80       lo",
                "fe800000000000000000000000000007 02 40 20 80     eth0",
                "20010db800000000aaaabbbbccccdddd 02 40 00 01     eth0",
                "20010db8000000000000000000000007 02 40 00 80     eth0");

        assertEquals(Optional.of("2001:db8::7"), OutgoingAddress.stableIpv6(table));
        assertEquals(Optional.empty(), OutgoingAddress.stableIpv6(table.subList(0, 3)));
    }
}
