package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.files.Destination;
import io.dbfs.files.FileInfo;
import io.dbfs.proto.DrainRequest;
import io.dbfs.proto.FinalizeUpgradeRequest;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.services.client.ClientAccess;
import io.dbfs.services.client.FilesClient;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.Shell;
import io.dbfs.testing.LiveFiles;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Gateways of a system with certificates know who calls, and what that user may do. */
@Timeout(900)
final class SecuredUsersIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static Deployment system;
    private static SecurityDirectory security;
    private static String gateway;

    @TempDir
    private static Path directory;

    @BeforeAll
    static void start() throws IOException {
        system = Deployment.start(directory, 1, 2);
        security = new SecurityDirectory(directory.resolve("security"));
        gateway = system.status().getClusters(0).getNodes(0).getAddress();
        Shell.run(system.mount(), "chmod 1777 .");
    }

    @AfterAll
    static void stop() {
        system.close();
    }

    /** Runs {@code dbfs user} as an administrator, and returns what it prints. */
    private static String user(String... arguments) {
        String[] command = Stream.concat(
                        Stream.concat(Stream.of("user"), Arrays.stream(arguments)),
                        Stream.of("--supernodes", String.join(",", system.supernodeAddresses())))
                .toArray(String[]::new);
        DbfsCommand.Result result = DbfsCommand.runInProcess(security.path(), command);
        assertEquals(0, result.status(), result::err);
        return result.out().strip();
    }

    private static FilesClient client(ClientAccess access) {
        return new FilesClient(List.of(gateway), access, TIMEOUT);
    }

    /** With the host's certificate of a role, and a header that says root. */
    private static FilesClient rootBy(Role role) throws IOException {
        return client(ClientAccess.of("0:0", security.open(role)));
    }

    private static FileInfo write(FilesClient client, String path, int mode) throws IOException {
        byte[] text = path.getBytes(StandardCharsets.UTF_8);
        return client.upload(
                offset -> new ByteArrayInputStream(text),
                Destination.newBuilder()
                        .setPath(bytes(path))
                        .setSize(text.length)
                        .setMode(mode)
                        .build(),
                sent -> {});
    }

    private static String read(FilesClient client, String path) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        FileInfo _ = client.download(bytes(path), 0, bytes, received -> {});
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static void assertRefused(String reason, Executable call) {
        StatusRuntimeException failure = assertThrows(StatusRuntimeException.class, call);
        assertEquals(Status.Code.PERMISSION_DENIED, failure.getStatus().getCode(), failure::toString);
        assertTrue(String.valueOf(failure.getMessage()).contains(reason), failure::toString);
    }

    @Test
    void usersReadTheirOwnFilesAndWhatOthersLetThem() throws IOException {
        user("add", "alice", "--uid", "1000", "--gid", "1000");
        user("add", "bob", "--uid", "2000", "--gid", "2000", "--groups", "3000,3001");
        try (FilesClient alice = client(ClientAccess.withToken(user("token", "alice")));
                FilesClient bob = client(ClientAccess.withToken(user("token", "bob")))) {
            assertEquals(1000, write(alice, "/private", 0600).getUid());
            assertEquals("/private", read(alice, "/private"));
            assertRefused("user 2000 has no permission to read", () -> read(bob, "/private"));
            write(alice, "/listed", 0600);
            Shell.run(system.mount(), "setfacl -m u:2000:r listed");
            assertEquals("/listed", read(bob, "/listed"));
            write(alice, "/shared", 0640);
            Shell.run(system.mount(), "chgrp 3001 shared");
            assertEquals("/shared", read(bob, "/shared"));
        }
    }

    @Test
    void aRemovedUserIsRefused() throws IOException {
        user("add", "carol", "--uid", "1001", "--gid", "1001");
        try (FilesClient carol = client(ClientAccess.withToken(user("token", "carol", "--lifetime", "1d")))) {
            write(carol, "/carols", 0644);
            user("remove", "carol");
            Await.until("the gateway refuses a removed user", Duration.ofMinutes(5), () -> {
                try {
                    var _ = carol.stat(bytes("/carols"), true);
                    return false;
                } catch (StatusRuntimeException e) {
                    return e.getStatus().getCode() == Status.Code.PERMISSION_DENIED;
                }
            });
        }
    }

    @Test
    void aHeaderAloneMakesNobodyRoot() throws IOException {
        try (FilesClient administrator = rootBy(Role.ADMIN);
                FilesClient mount = rootBy(Role.MOUNT);
                FilesClient program = rootBy(Role.CLIENT)) {
            write(administrator, "/roots", 0600);
            assertEquals("/roots", read(mount, "/roots"));
            assertRefused("belongs to no user", () -> read(program, "/roots"));
            String name = Credentials.load(security.of(Role.CLIENT)).identity().name();
            user("add", name, "--uid", "1002", "--gid", "1002");
            assertRefused("user 1002 has no permission", () -> read(program, "/roots"));
            assertEquals(1002, write(program, "/programs", 0600).getUid());
        }
        assertRefused("may not call", () -> read(rootBy(Role.NODE), "/roots"));
    }

    @Test
    void commandsTakeTheTokenFromTheEnvironment() throws IOException {
        user("add", "dave", "--uid", "1003", "--gid", "1003");
        String token = user("token", "dave");
        Path file = Files.writeString(directory.resolve("text"), "text");
        DbfsCommand.Result put = DbfsCommand.runWithToken(token, "put", "--at", gateway, file.toString(), "/daves");
        assertEquals(0, put.status(), put::err);
        Shell.run(system.mount(), "test $(stat -c %u daves) = 1003");
        String other = token.substring(0, token.length() - 8) + "00000000";
        DbfsCommand.Result refused = DbfsCommand.runWithToken(other, "ls", "--at", gateway, "/");
        assertEquals(1, refused.status(), refused::err);
        assertTrue(refused.err().contains("EACCES: unknown token"), refused::err);
        assertTrue(!refused.err().contains(other), refused::err);
    }

    /** TLS of another language compares host names, and knows only files with authorities. */
    @Test
    void aPythonProgramShowsAToken() throws IOException {
        user("add", "erin", "--uid", "1004", "--gid", "1004");
        Path token = Files.writeString(directory.resolve("token"), user("token", "erin"));
        Path client = Path.of("../sdk/python").toAbsolutePath().normalize();
        Path authority = security.of(Role.ADMIN).resolve(Credentials.AUTHORITIES_FILE);
        Files.writeString(directory.resolve("program.py"), """
                from dbfs_files import Client
                with Client(["%s"], timeout=60, token=open("%s").read(), authority="%s") as files:
                    assert files.upload("/erins", b"text").uid == 1004
                """.formatted(gateway, token, authority));
        Shell.run(directory, "PYTHONPATH=" + client + " DBFS_STUBS=" + directory + " /usr/bin/python3 program.py");
    }

    @Test
    void thePythonPackageVerifiesTheGatewayWithTheTokenAlone() throws IOException {
        user("add", "pia", "--uid", "1014", "--gid", "1014");
        Path token = Files.writeString(directory.resolve("token"), user("token", "pia"));
        Path sdk = Path.of("../sdk/python").toAbsolutePath().normalize();
        Files.writeString(directory.resolve("program.py"), """
                import dbfs
                with dbfs.Client("%s", timeout=60, token=open("%s").read()) as files:
                    assert files.upload("/pias", b"text").uid == 1014
                """.formatted(gateway, token));
        Shell.run(directory, "PYTHONPATH=" + sdk + " DBFS_STUBS=" + directory + " /usr/bin/python3 -B program.py");
    }

    @Test
    void theAuditLogHasAdministratorsAndRefusedCallsOnce() throws IOException {
        for (int i = 0; i < 3; i++) {
            assertEquals(0, finalizeUpgrade(Role.ADMIN));
            assertThrows(StatusRuntimeException.class, () -> finalizeUpgrade(Role.CLIENT));
        }
        Path log = security.of(Role.SUPERNODE).resolve("audit.log");
        String done = "\"action\":\"finalize upgrade\",\"by\":\"admin/one\",\"from\":\"127";
        String refused = "\"subject\":\"dbfs.v1.Registry/FinalizeUpgrade\",\"outcome\":\"refused\"";
        Await.until(
                "both are in the log", Duration.ofMinutes(1), () -> count(log, done) > 0 && count(log, refused) > 0);
        assertEquals(1, count(log, done));
        assertEquals(1, count(log, refused));
    }

    @Test
    void soDoesThatOfTheNodeThatLeadsACluster() throws IOException {
        for (NodeStatus node : system.status().getClusters(0).getNodesList()) {
            assertEquals("done", drainNobody(Role.ADMIN, node.getAddress()));
            assertEquals("PERMISSION_DENIED", drainNobody(Role.CLIENT, node.getAddress()));
        }
        String tried = "\"action\":\"drain node\",\"by\":\"admin/one\"";
        String refused = "\"subject\":\"dbfs.v1.Members/Drain\",\"outcome\":\"refused\"";
        Await.until("both are in a log", Duration.ofMinutes(1), () -> {
            List<Path> logs = nodeLogs();
            return logs.stream().mapToLong(log -> count(log, tried)).sum() == 1
                    && logs.stream().allMatch(log -> count(log, refused) == 1);
        });
    }

    private static List<Path> nodeLogs() {
        return LiveFiles.find(directory, 3, file -> file.endsWith("audit.log") && !file.startsWith(security.path()));
    }

    private static String drainNobody(Role role, String node) throws IOException {
        try (Channels channels = new Channels(security.open(role))) {
            var _ = MembersGrpc.newBlockingStub(channels.control(node))
                    .withDeadlineAfter(1, TimeUnit.MINUTES)
                    .drain(DrainRequest.newBuilder().setNodeId(99).build());
            return "done";
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode().name();
        }
    }

    private static int finalizeUpgrade(Role role) throws IOException {
        try (Channels channels = new Channels(security.open(role))) {
            return RegistryGrpc.newBlockingStub(
                            channels.control(system.supernodeAddresses().get(0)))
                    .withDeadlineAfter(1, TimeUnit.MINUTES)
                    .finalizeUpgrade(FinalizeUpgradeRequest.getDefaultInstance())
                    .getRefusal()
                    .getErrno();
        }
    }

    private static long count(Path log, String text) {
        try {
            return Files.exists(log)
                    ? Files.readAllLines(log).stream()
                            .filter(line -> line.contains(text))
                            .count()
                    : 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
