package io.dbfs.test.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Compares the JSON output, metrics and exit statuses of a running system with the golden files. */
@Timeout(300)
@EnabledIf(value = "io.dbfs.daemon.process.User#isRoot", disabledReason = "not root: the sample system belongs to root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class RuntimeInterfacesTest {
    private SampleSystem system;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        system = new SampleSystem(directory);
        system.start();
    }

    @AfterAll
    void stop() {
        system.close();
    }

    @Test
    void jsonOutputIsCompatible() throws IOException {
        Facts json = JsonFacts.collect(system);
        GoldenFile golden = GoldenFile.named("json");
        if (golden.recording()) {
            assertEquals(List.of(), jsonCommandsMissingFrom(json), "add these commands to JsonFacts");
        }
        golden.check(json);
    }

    @Test
    void metricsAreCompatible() throws IOException {
        Shell.run(system.mountPoint(), "cat docs/file > /dev/null && ! rmdir docs 2> /dev/null");
        system.output("scrub start");
        assertEquals(1, system.run("stat /missing").status());
        system.output("quota set --user 4242 --bytes 1G --inodes 1000");
        assertEquals(HttpURLConnection.HTTP_FORBIDDEN, statusOfAnonymousS3Request());
        Await.until(
                "the quota has metrics",
                SampleSystem.TIMEOUT,
                () -> MetricFacts.collect(system).about("dbfs_quota_used_bytes").contains("label quota"));
        GoldenFile golden = GoldenFile.named("metrics");
        // Some metrics have no samples until a node has sent a report or finished a task.
        Await.until("the metrics are compatible", SampleSystem.TIMEOUT, () -> {
            golden.check(MetricFacts.collect(system));
            return true;
        });
    }

    private int statusOfAnonymousS3Request() throws IOException {
        HttpURLConnection request = (HttpURLConnection)
                URI.create("http://" + system.s3() + "/").toURL().openConnection(Proxy.NO_PROXY);
        try {
            return request.getResponseCode();
        } finally {
            request.disconnect();
        }
    }

    /** Runs last, because it stops the system. */
    @Test
    @Order(Integer.MAX_VALUE)
    void exitStatusesAreCompatible() throws IOException {
        Facts facts = new Facts();
        Path invalid = Files.writeString(system.directory().resolve("invalid.yaml"), "role: supernode\nunknown: 1\n");
        addStatus(facts, "--help", "--help");
        addStatus(facts, "--version", "--version");
        addStatus(facts, "with an unknown command", "no-such-command");
        addStatus(facts, "with an unknown option", "version --no-such-option");
        addStatus(facts, "with a missing parameter", "config check");
        addStatus(facts, "config check of a valid file", "config check " + system.configurationOf("a"));
        addStatus(facts, "config check of an invalid file", "config check " + invalid);
        addStatus(
                facts,
                "mount with an unknown mount option",
                "mount " + system.supernode() + " /nonexistent -o unknown");
        addStatus(
                facts,
                "backup verify of an empty directory",
                "backup verify " + Files.createDirectory(system.directory().resolve("empty")));
        addStatus(facts, "status of a running system", "status");
        addStatus(facts, "status --lost without lost data", "status --lost");
        addStatus(facts, "stat of a missing file", "stat /missing");
        addStatus(facts, "find without a match", "find no-such-name");
        addStatus(facts, "fsck of a consistent system", "fsck");
        addStatus(facts, "scrub of an intact file", "scrub /docs/file");
        addStatus(facts, "node drain of an unknown node", "node drain no-such-node");
        addStatus(facts, "whatif when files would be lost", "whatif --lose a,b");
        addHealthStatuses(facts);
        addStatusesOfLostData(facts);

        system.close();
        addStatus(facts, "health when no supernode is reachable", "health --timeout 200ms");
        addStatus(facts, "ls when no gateway is reachable", "ls / --timeout 200ms");
        addStatus(facts, "status when no supernode is reachable", "status --timeout 200ms");
        GoldenFile.named("exit-statuses").check(facts);
    }

    private void addStatus(Facts facts, String situation, String line) {
        facts.add("dbfs " + situation, "exit status " + system.run(line).status());
    }

    /** A busy machine can cause further findings at any time, so each status is taken from the run that printed the findings. */
    private void addHealthStatuses(Facts facts) {
        Await.until("there are warnings, but no errors", SampleSystem.TIMEOUT, () -> {
            DbfsCommand.Result health = system.run("health --json");
            boolean onlyWarnings = unmuted(health, "severity").equals(Set.of("warning"));
            if (onlyWarnings) {
                facts.add("dbfs health with warnings", "exit status " + health.status());
            }
            return onlyWarnings;
        });
        Await.until("all findings are muted", SampleSystem.TIMEOUT, () -> {
            DbfsCommand.Result health = system.run("health --json");
            Set<String> codes = unmuted(health, "code");
            codes.forEach(code -> system.output("health mute " + code));
            if (codes.isEmpty()) {
                facts.add("dbfs health when all findings are muted", "exit status " + health.status());
            }
            return codes.isEmpty();
        });
    }

    private void addStatusesOfLostData(Facts facts) {
        // The mirror is damaged as well, because it would repair the loss. Files are overwritten, because nodes keep
        // them open.
        Shell.run(
                system.directory(),
                "find b/chunks a/chunks -name '*.chunk' -exec shred --iterations=0 --zero --exact {} +");
        addStatus(facts, "scrub of a damaged file", "scrub /docs/file");
        Await.until("the loss is an error", SampleSystem.TIMEOUT, () -> {
            DbfsCommand.Result health = system.run("health --json");
            boolean lost = unmuted(health, "code").contains("CHUNKS_LOST");
            if (lost) {
                facts.add("dbfs health with errors", "exit status " + health.status());
            }
            return lost;
        });
        addStatus(facts, "status --lost with lost data", "status --lost");
    }

    /** Returns the values of one field of the findings that are not muted. */
    private static Set<String> unmuted(DbfsCommand.Result health, String field) {
        return JsonParser.parseString(health.out()).getAsJsonArray().asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(finding -> finding.get("muted_until").isJsonNull())
                .map(finding -> finding.get(field).getAsString())
                .collect(Collectors.toSet());
    }

    private static List<String> jsonCommandsMissingFrom(Facts json) {
        return CommandFacts.collect().lines().stream()
                .filter(line -> line.endsWith(" --json: flag"))
                .map(line -> line.substring("dbfs ".length(), line.indexOf(" --json")))
                // cat shares the options of the file commands, but prints nothing except the contents of files.
                .filter(command -> !command.equals("cat") && json.about(command).isEmpty())
                .toList();
    }
}
