package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.common.ExitCode;
import io.dbfs.supernode.SupernodeConfig;
import io.dbfs.supernode.SupernodeMember;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that need a leader, with only one of three supernodes running. */
class StatusCommandTest {

    @TempDir
    Path data;

    @Test
    void withoutAMajorityNoCommandCallsTheSystemEmpty() throws IOException {
        List<SupernodeMember> members = List.of(member(), member(), member());
        SupernodeMember self = members.get(0);
        SupernodeServer server = SupernodeServer.start(SupernodeConfig.of(self, members, data.resolve("s")));
        try {
            CommandRun json = run(self, "status", "--json");
            JsonObject status = JsonParser.parseString(json.out()).getAsJsonObject();
            assertTrue(status.get("leader").isJsonNull(), json.out());
            assertTrue(status.get("inodes").isJsonNull(), json.out());
            assertEquals("", run(self, "node", "list").out());
            CommandRun health = run(self, 3, "health");
            assertEquals(2, health.status(), health.toString());
            assertTrue(health.out().startsWith("ERROR    SUPERNODE_WITHOUT_LEADER  supernode: "), health.out());
        } finally {
            server.close();
        }
    }

    /** A slow host may need more than a second for the first reply. */
    private static CommandRun run(SupernodeMember supernode, String... command) {
        CommandRun run = run(supernode, 1, command);
        for (int seconds = 2; seconds < 100 && run.err().toString().contains("responded in time"); seconds *= 2) {
            run = run(supernode, seconds, command);
        }
        assertEquals(ExitCode.UNAVAILABLE, run.status(), run.err().toString());
        assertEquals(1, run.err().size(), run.err().toString());
        assertTrue(
                run.err().get(0).contains("no supernode leader responded"),
                run.err().toString());
        return run;
    }

    private static CommandRun run(SupernodeMember supernode, int timeoutSeconds, String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of("--timeout", timeoutSeconds + "s", "--supernodes", supernode.apiAddress()));
        return CommandRun.of(arguments.toArray(String[]::new));
    }

    private static SupernodeMember member() throws IOException {
        return new SupernodeMember(TestPorts.nextLoopback(), TestPorts.nextLoopback());
    }
}
