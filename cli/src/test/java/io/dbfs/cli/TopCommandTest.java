package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.admin.connection.Polling;
import io.dbfs.proto.Activity;
import io.dbfs.proto.ActivitySample;
import io.dbfs.proto.KeepAliveReply;
import io.dbfs.proto.KeepAliveRequest;
import io.dbfs.proto.OpenSessionRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code dbfs top} with a supernode to which two mounts have reported. */
class TopCommandTest {
    @RegisterExtension
    final CommandSupernode supernode = new CommandSupernode();

    private final List<Long> mounts = new ArrayList<>();

    private void mount(String host) {
        mounts.add(supernode
                .sessions()
                .openSession(OpenSessionRequest.newBuilder()
                        .setHost(host)
                        .setMountPoint("/mnt")
                        .build())
                .getSession());
    }

    /** Each mount has done 1000 operations of 5 ms in 2 s, a quarter of them by user 7, and has read 10 MiB. */
    private void report(long session) {
        ActivitySample sample = ActivitySample.newBuilder()
                .setInode(1)
                .setUid(0)
                .setOperations(750)
                .setBytes(10 << 10)
                .setLatencyMicros(4_000)
                .build();
        KeepAliveReply reply = supernode
                .sessions()
                .keepAlive(KeepAliveRequest.newBuilder()
                        .setSession(session)
                        .setActivity(Activity.newBuilder()
                                .setPeriodMillis(2000)
                                .setOperations(1000)
                                .setBytes(10 << 20)
                                .setLatencyMicros(5_000)
                                .addSamples(sample)
                                .addSamples(sample.toBuilder()
                                        .setUid(7)
                                        .setOperations(250)
                                        .setLatencyMicros(8_000)))
                        .build());
        assertEquals("", reply.getRefusal().getMessage());
    }

    /** On a busy host, a report may be too old before it is shown. */
    private CommandRun runUntil(String text, String... command) {
        CommandRun[] last = new CommandRun[1];
        boolean shown = Polling.await(
                () -> {
                    mounts.forEach(this::report);
                    last[0] = supernode.run(command);
                    return last[0].out().contains(text);
                },
                Duration.ofSeconds(60));
        assertTrue(shown, () -> text + " is missing in " + last[0]);
        return last[0];
    }

    private JsonArray json(String by, double operations) {
        String text = "\"operations_per_second\": " + operations + ",";
        return JsonParser.parseString(
                        runUntil(text, "top", "--json", "--by", by).out())
                .getAsJsonArray();
    }

    private static void assertRow(JsonArray rows, int index, String subject, double operations, double latency) {
        JsonObject row = rows.get(index).getAsJsonObject();
        assertEquals(subject, row.get("subject").getAsString());
        assertEquals(operations, row.get("operations_per_second").getAsDouble(), 1e-6);
        assertEquals(latency, row.get("latency_seconds").getAsDouble(), 1e-6);
    }

    @Test
    void whatMountsReportIsAddedUp() {
        mount("a");
        runUntil("500           5.0 MiB  5.00 ms  a:/mnt", "top", "--count", "1");
        mount("b");
        JsonArray users = json("user", 750);
        assertRow(users, 0, "0", 750, 0.004);
        assertRow(users, 1, "7", 250, 0.008);
        assertRow(json("directory", 1000), 0, "/", 1000, 0.005);
    }

    @Test
    void tablesFollowEachOtherUntilTheyAreEnough() {
        CommandRun nothing = supernode.run("top", "--by", "node", "--count", "2", "--interval", "100ms");
        String heading = "  OPERATIONS/S  BYTES/S  LATENCY  NODE\n";
        assertEquals(new CommandRun(0, heading + heading, List.of()), nothing);
    }

    @Test
    void wrongOptionsAreNamed() {
        assertEquals(
                List.of("dbfs: --interval: 1ms (expected: 100ms to 1d)"),
                supernode.run("top", "--interval", "1ms").err());
        assertEquals(
                List.of("dbfs: --count: 0 (expected: 1 to 1000000)"),
                supernode.run("top", "--count", "0").err());
    }
}
