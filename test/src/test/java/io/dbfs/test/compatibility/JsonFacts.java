package io.dbfs.test.compatibility;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonStreamParser;
import com.google.protobuf.ByteString;
import io.dbfs.common.security.Role;
import io.dbfs.files.Destination;
import io.dbfs.files.Transfer;
import io.dbfs.services.client.ClientAccess;
import io.dbfs.services.client.FilesClient;
import io.dbfs.test.harness.DbfsCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands that have {@code --json} and describes their output. Each call names the record that the command serializes, relative to
 * {@code io.dbfs}, or null if the command builds its JSON field by field; see {@link JsonShape}.
 */
final class JsonFacts {
    private static final String FILE = "admin.json.ListedFile";

    private final SampleSystem system;
    private final Facts facts = new Facts();
    private final JsonShape shape = new JsonShape(facts);

    private JsonFacts(SampleSystem system) {
        this.system = system;
    }

    static Facts collect(SampleSystem system) throws IOException {
        JsonFacts json = new JsonFacts(system);
        json.addFileCommands();
        json.addSecurityCommands();
        json.addSpaceCommands();
        json.addStatusCommands();
        json.addInspectionCommands();
        json.addRecoveryCommands();
        json.addHostCommands();
        json.addMembershipCommands();
        return json.facts;
    }

    private void addFileCommands() throws IOException {
        Path local = Files.writeString(system.directory().resolve("local"), "contents");
        add("put", local + " /docs/uploaded", FILE);
        add("get", "/docs/uploaded " + system.directory().resolve("downloaded"), FILE);
        // These lines are only printed while a gateway is overloaded.
        shape.addDeclared("put (waiting) ", load("cli.files.FilePrinter$WaitingView"));
        shape.addDeclared("get (waiting) ", load("cli.files.FilePrinter$WaitingView"));
        add("tag", "/docs/uploaded state=final", FILE);
        add("update", "/docs/uploaded --append " + local, FILE);
        add("stat", "/docs/uploaded", FILE);
        add("ls", "/docs", FILE);
        add("find", "uploaded --fresh", FILE);
        add("rm", "/docs/uploaded", "cli.files.FilePrinter$DeletedView");
        add("connection", "", "cli.files.ConnectionCommand$ConnectionView");
        add("mkdir", "/made", FILE);
        add("mv", "/made /moved", FILE);
        add("watch", "/ --from oldest --no-follow", "admin.json.ListedChange");

        ClientAccess access = ClientAccess.of("0:0", system.security().open(Role.ADMIN));
        try (FilesClient client = new FilesClient(List.of(system.gateway()), access, SampleSystem.TIMEOUT)) {
            Transfer transfer = client.beginTransfer(Destination.newBuilder()
                    .setPath(ByteString.copyFromUtf8("/docs/incomplete"))
                    .build());
            add("transfers", "", "admin.json.ListedTransfer");
            client.cancelTransfer(transfer.getId());
        }
    }

    private void addSecurityCommands() {
        system.output("user add alice --uid 1000 --gid 1000 --groups 100");
        system.output("export create docs --path /docs");
        add("user token", "alice", "admin.security.UserViews$Token");
        add("user s3-key", "alice", "admin.security.UserViews$NewS3Key");
        add("user list", "", "admin.security.UserViews$Account");
        add("export list", "", "admin.security.ExportAdmin$ExportRow");
        add("token create", "--role mount", "admin.security.HostViews$Token");
        add("token list", "", "admin.security.HostViews$Token");
        add("cert list", "", "admin.security.HostViews$Certificate");
        // The supernode of this system has no console.
        shape.addDeclared("console ", load("admin.security.ConsoleAdmin$Link"));
        add("encryption status", "", "admin.node.EncryptionView");
        add("security status", "", "cli.security.SecurityCommand$View");
    }

    private void addSpaceCommands() {
        add("snapshot schedule", "--daily 1", "cli.storage.SnapshotScheduleCommand$Schedule");
        add("snapshot create", "sample", "admin.tree.SnapshotViews$Created");
        add("snapshot list", "", "admin.tree.SnapshotViews$Listing");
        add("versions", "/docs/file", null);
        add("snapshot restore", "sample /docs --to /restored", null);
        system.output("mv /moved /renamed");
        add("undelete", "/moved", null);
        add("snapshot diff", "sample", null);
        add("snapshot delete", "sample --dry-run", "admin.tree.SnapshotViews$Deleted");
        add("quota set", "/docs --bytes 1G --inodes 1000", "admin.tree.QuotaAdmin$Changed");
        add("quota get", "/docs", "admin.tree.QuotaView");
        add("quota list", "", "admin.tree.QuotaView");
        add("quota remove", "/docs", "admin.tree.QuotaAdmin$Changed");
    }

    private void addStatusCommands() {
        add("status", "", "admin.status.StatusJson$SystemView");
        add("status --lost", "", "cli.monitor.LostText$LostView");
        add("health", "", "admin.status.FindingView");
        add("upgrade status", "", "admin.status.Releases");
        add("tasks", "", "admin.node.TaskOverview");
        add("slow", "", "admin.status.SlowView");
        add("top", "", "admin.status.HealthAdmin$ActivityView");
        add("profile", system.mountPoint() + " --for 100ms", "admin.status.HealthAdmin$ProfiledView");
        add("supernode list", "", null);
        add("cluster list", "", null);
        system.awaitOutput("node list --json", "\"disk_busy\"");
        add("node list", "", null);
    }

    private void addInspectionCommands() {
        add("du", "/", "admin.tree.UsageRow");
        add("info", "/docs", "admin.check.FileDescription");
        add("info", "/docs/file", "admin.check.FileDescription");
        add("why", "/docs/file", "admin.check.FileCopyReport");
        add("whatif", "--lose a", "admin.check.LossReport");
        add("scrub", "/docs/file", "admin.check.CopyCheck");
        add("scrub status", "", "admin.check.ScrubReport");
        add("fsck", "", "admin.check.CheckAdmin$CheckResult");
        add("gc", "--dry-run", "admin.check.CheckAdmin$GarbageReport");
        system.output("policy set /docs --replicas 1");
        add("policy show", "/docs", null);
        Path backup = system.directory().resolve("backup");
        system.output("backup create " + backup);
        add("backup list", "", null);
        add("backup verify", backup.toString(), null);
    }

    /** The system is healthy, so none of these changes it. */
    private void addRecoveryCommands() {
        String version = "admin.tree.RetainedAdmin$RetainedVersion";
        add("retained list", "", version);
        add("retained save", system.directory().resolve("retained").toString(), version);
        add("retained discard", "", version);
        add("rollback accept", "", "cli.storage.RollbackCommand$Result");
        // A promotion needs a cluster that has lost its quorum.
        shape.addDeclared("node promote ", load("cli.server.PromotedNode"));
    }

    private void addHostCommands() throws IOException {
        Path host = Files.createDirectory(system.directory().resolve("leaving-host"));
        Files.writeString(host.resolve("client.yaml"), "gateways: [" + system.gateway() + "]\n");
        add("leave", "--config " + host, null);
        add("version", "", "cli.start.VersionCommand$Release");
        add("config check", "--show " + system.configurationOf("a"), "cli.server.EffectiveSettings");
        add("config keys", "", "cli.server.KeyTable$ConfigurationKey");
        add("doctor", "--config " + system.configuration(), "setup.diagnostics.Diagnosis");
        add("warmup", system.mountPoint().resolve("docs").toString(), "commands.CacheWarmer$Result");
        add(
                "bench",
                system.mountPoint() + " --size 1MiB --files 2 --rounds 1 --local " + system.directory(),
                "setup.diagnostics.DirectoryBenchmark$Comparison");
    }

    /** None of these changes the members: the only process is added and promoted, and one that is not a member is removed. */
    private void addMembershipCommands() {
        add("supernode add", system.supernode(), null);
        add("supernode remove", system.gateway(), null);
        add("supernode promote", system.supernode(), null);
    }

    /** The exit status is ignored here, because several commands report their findings with it. */
    private void add(String command, String arguments, @Nullable String record) {
        String line = (command + " --json " + arguments).strip();
        DbfsCommand.Result result = system.run(line);
        assertFalse(result.out().isBlank(), () -> "dbfs " + line + " printed nothing: " + result);
        Class<?> declared = record == null ? null : load(record);
        int objects = 0;
        for (JsonStreamParser values = new JsonStreamParser(result.out()); values.hasNext(); ) {
            JsonElement value = values.next();
            if (value instanceof JsonArray array) {
                shape.addArray(command + " ", array, declared);
            } else {
                shape.addValue(command + " ", value, declared);
                objects++;
            }
        }
        if (objects == result.out().lines().count()) {
            facts.add(command, "one object per line");
        }
    }

    private static Class<?> load(String record) {
        try {
            return Class.forName("io.dbfs." + record);
        } catch (ClassNotFoundException e) {
            throw new AssertionError(record + " does not exist; if it was renamed, update JsonFacts", e);
        }
    }
}
