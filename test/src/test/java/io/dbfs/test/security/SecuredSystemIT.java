package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.security.ExportAdmin.ExportRow;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.csi.CsiDriver;
import io.dbfs.csi.CsiDriver.SystemContact;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.Shell;
import io.dbfs.test.operations.MetricNames;
import io.dbfs.test.operations.PrometheusServer;
import io.dbfs.test.services.VolumeCaller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A system whose processes all have certificates does everything that one without does; strangers get nothing. */
@Timeout(900)
final class SecuredSystemIT {
    private static Deployment system;
    private static Path security;

    @TempDir
    private static Path directory;

    @BeforeAll
    static void start() throws IOException {
        system = Deployment.start(directory, 1, 2);
        security = directory.resolve("security");
    }

    @AfterAll
    static void stop() {
        system.close();
    }

    @Test
    void filesLargeAndSmallComeBackAsTheyWere() {
        Shell.run(
                system.mount(),
                "mkdir made && head -c 30000000 /dev/urandom > made/large && echo small > made/small"
                        + " && sha256sum made/large made/small > sums && mv made moved && sed -i s/made/moved/ sums");
        system.remount();
        Shell.run(system.mount(), "sha256sum -c sums && rm -r moved");
        for (var server : system.servers()) {
            assertTrue(!server.log().contains("refused: "), () -> server.name() + " refused a call:\n" + server.log());
        }
    }

    @Test
    void commandsUseTheHostsCertificate() throws IOException {
        DbfsCommand.Result status = system.dbfs("status");
        assertEquals(0, status.status(), status::err);
        String gateway = system.status().getClusters(0).getNodes(0).getAddress();
        Path file = Files.writeString(directory.resolve("text"), "text");
        DbfsCommand.Result put = system.dbfs("put", "--at", gateway, file.toString(), "/sent");
        assertEquals(0, put.status(), put::err);
        Shell.run(system.mount(), "grep -q text sent && head -c 3000000 /dev/urandom >three && sync three");
        DbfsCommand.Result why = system.dbfs("why", "/three");
        assertEquals(0, why.status(), why::err);
        // On a slow machine it is written back in several chunks.
        assertTrue(Pattern.compile("chunks?, 2.9 MiB: on ").matcher(why.out()).find(), why::out);
        String node = system.status().getClusters(0).getNodes(0).getName();
        DbfsCommand.Result loss = system.dbfs("whatif", "--lose", node);
        assertTrue(loss.out().contains("no file is lost"), () -> loss.out() + loss.err());
        DbfsCommand.Result backup =
                system.dbfs("backup", "create", directory.resolve("backup").toString());
        assertEquals(0, backup.status(), backup::err);
        String scrubbed = scrub("/three");
        assertTrue(scrubbed.contains(node + ": ") && scrubbed.contains(" intact\n"), scrubbed);
        String started = scrub("start");
        assertTrue(started.contains(node + ": scrubbing since "), started);
        String passes = scrub("status");
        assertTrue(passes.contains(node) && passes.contains("No chunk is lost."), passes);
        Await.until(
                "the search index knows the file",
                Duration.ofMinutes(2),
                () -> system.dbfs("find", "--at", gateway, "sent").out().contains("sent"));
    }

    private static String scrub(String subject) {
        DbfsCommand.Result result = system.dbfs("scrub", subject);
        assertEquals(0, result.status(), () -> result.out() + result.err());
        return result.out();
    }

    @Test
    void programsDoNotNoticeNewCertificatesAndANewAuthority() throws IOException {
        try (SyncedWrites load = SyncedWrites.start(system.mount().resolve("written"))) {
            load.awaitMore();
            for (String command : List.of("renew", "rotate-ca", "renew")) {
                DbfsCommand.Result result = system.dbfs("cert", command);
                assertEquals(0, result.status(), result::err);
                load.awaitMore();
            }
        }
        // All connections are new, with the new authority's certificates at both ends.
        system.remount();
        Shell.run(system.mount(), "ls written | grep -q file0");
    }

    @Test
    void prometheusReadsRatesOfAllProcesses() throws IOException {
        try (PrometheusServer prometheus =
                PrometheusServer.start(directory.resolve("prometheus"), security.resolve("client"), system.metrics())) {
            String rate = "sum(rate(dbfs_mount_operation_seconds_count{operation=\"create\"}[1m]))";
            String errors = "sum(dbfs_mount_operation_errors_total{error=\"ENOTEMPTY\"})";
            Await.until("a rate of created files", Duration.ofMinutes(3), () -> {
                Shell.run(system.mount(), "mkdir -p full && mktemp -p full && ! rmdir full 2>/dev/null");
                return prometheus.value(rate) > 0 && prometheus.value(errors) > 0;
            });
            MetricNames.check(prometheus);
        }
    }

    @Test
    void aVolumeHasAnExportUntilItIsDeleted() throws IOException {
        Path socket = directory.resolve("csi.sock");
        SystemContact contact = new SystemContact(system.supernodeAddresses(), Optional.of(security));
        CsiDriver driver =
                CsiDriver.start(new CsiDriver.Config(socket, "/volumes", Optional.of(contact), Optional.empty()));
        try (driver;
                VolumeCaller caller = new VolumeCaller(socket);
                AdminClient admin = new AdminClient(
                        system.supernodeAddresses(),
                        Duration.ofMinutes(2),
                        new SecurityDirectory(security).open(Role.ADMIN))) {
            assertEquals(caller.create("pvc-1", 0), caller.create("pvc-1", 0));
            assertEquals(List.of("/volumes/pvc-1"), exportedPaths(admin));
            Await.until(
                    "the clone exists",
                    Duration.ofSeconds(20),
                    () -> caller.cloneOf("pvc-1", "pvc-2").hasContentSource());
            assertEquals(
                    List.of("/volumes/pvc-1", "/volumes/pvc-2"),
                    exportedPaths(admin).stream().sorted().toList());
            caller.delete("pvc-2");
            caller.delete("pvc-1");
            caller.delete("pvc-1");
            assertEquals(List.of(), exportedPaths(admin));
        }
    }

    private static List<String> exportedPaths(AdminClient admin) {
        return admin.exports().list().stream().map(ExportRow::path).toList();
    }

    @Test
    void strangersLearnNothing() {
        for (List<String> command : List.of(
                List.of("status", "--supernodes", String.join(",", system.supernodeAddresses())),
                List.of("ls", "--at", system.status().getClusters(0).getNodes(0).getAddress(), "/"))) {
            DbfsCommand.Result refused =
                    DbfsCommand.runSecured(directory.resolve("none"), command.toArray(String[]::new));
            assertEquals(3, refused.status(), () -> refused.out() + refused.err());
        }
    }
}
