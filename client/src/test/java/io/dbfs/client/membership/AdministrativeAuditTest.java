package io.dbfs.client.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Empty;
import io.dbfs.cluster.leader.AuditedMembers;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.RoleTable;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.proto.GetTrustRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.audit.AuditLog;
import io.dbfs.supernode.SupernodeConfig;
import io.dbfs.supernode.SupernodeMember;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.supernode.authority.NewSystem;
import io.dbfs.testing.Await;
import io.dbfs.testing.TestPorts;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Every method that an administrator may call is audited, unless it is listed here as one that only reads. */
@Timeout(120)
final class AdministrativeAuditTest {
    private static final String PACKAGE = "dbfs.v1.";
    private static final Set<String> READ_ONLY = Set.of(
            "Backup/ReadState",
            "Contents/AssessLoss",
            "Contents/GetExtents",
            "Contents/ListLost",
            "Contents/Stat",
            "ContentsChecks/CheckFiles",
            "Exports/ListExports",
            "HealthChecks/GetActivity",
            "HealthChecks/GetActivityHistory",
            "HealthChecks/GetFindings",
            "HealthChecks/GetProfile",
            "HealthChecks/GetSlowOperations",
            "Locks/ListLocks",
            "Members/ListNodes",
            "Members/ListTasks",
            "Names/FindNames",
            "Names/GetInodes",
            "Names/Lookup",
            "Names/ReadDirectory",
            "NamespaceChecks/FindStray",
            "NamespaceChecks/ListHeld",
            "NamespaceChecks/ReadTree",
            "Registry/GetGateways",
            "Registry/GetRoutes",
            "Registry/GetStatus",
            "Scrub/GetScrub",
            "Security/GetTrust",
            "Security/ListCertificates",
            "Security/ListTokens",
            "Users/ListUsers",
            "Wire/Describe",
            "Wire/ListPlainClients",
            "Wire/ListSlowRequests");

    @TempDir
    private Path directory;

    @Test
    void everyAdministrativeCallIsAuditedWithItsCaller() throws IOException {
        SecurityDirectory host = new SecurityDirectory(directory.resolve("security"));
        NewSystem.found(
                List.of(new NewSystem.Host(host, "one", List.of(Role.SUPERNODE, Role.ADMIN))), Instant.now(), false);
        SupernodeMember self = new SupernodeMember(TestPorts.nextLoopback(), TestPorts.nextLoopback());
        Path log = host.of(Role.SUPERNODE).resolve(AuditLog.FILE);
        try (SupernodeServer server = SupernodeServer.start(
                        SupernodeConfig.of(self, List.of(self), directory.resolve("data")),
                        host.open(Role.SUPERNODE),
                        Optional.of(host.of(Role.SUPERNODE)));
                Channels channels = new Channels(host.open(Role.ADMIN))) {
            Channel admin = channels.control(server.address());
            Await.until(
                    "the CA is ready",
                    () -> SecurityGrpc.newBlockingStub(admin)
                            .getTrust(GetTrustRequest.getDefaultInstance())
                            .hasTrust());
            for (String method : administrativeMethods()) {
                long before = linesOfAdministrator(log);
                if (callWithEmptyRequest(admin, method)) {
                    Await.until(method + " is audited", () -> linesOfAdministrator(log) > before);
                } else {
                    assertTrue(AuditedMembers.of(AuditLog.NONE).audits(method), method + " is audited by nodes");
                    assertTrue(RoleTable.needsCaller(method), method + " is audited with its caller");
                }
            }
        }
    }

    /** Leaving revokes the caller's certificate, so it comes last. */
    private static List<String> administrativeMethods() {
        return RoleTable.methodsOf(Role.ADMIN).stream()
                .filter(method -> !READ_ONLY.contains(method.substring(PACKAGE.length())))
                .sorted(Comparator.comparing((String method) -> method.endsWith("Security/Leave"))
                        .thenComparing(method -> method))
                .toList();
    }

    /** Returns false if the supernode does not serve the method. */
    private static boolean callWithEmptyRequest(Channel channel, String method) {
        MethodDescriptor.Marshaller<Empty> anyMessage = ProtoUtils.marshaller(Empty.getDefaultInstance());
        MethodDescriptor<Empty, Empty> descriptor = MethodDescriptor.newBuilder(anyMessage, anyMessage)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(method)
                .build();
        try {
            ClientCalls.blockingUnaryCall(channel, descriptor, CallOptions.DEFAULT, Empty.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException e) {
            assertEquals(Status.Code.UNIMPLEMENTED, e.getStatus().getCode(), method + ": " + e);
            return false;
        }
    }

    private static long linesOfAdministrator(Path log) {
        try {
            return Files.exists(log)
                    ? Files.readAllLines(log).stream()
                            .filter(line -> line.contains("\"by\":\"admin/"))
                            .count()
                    : 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
