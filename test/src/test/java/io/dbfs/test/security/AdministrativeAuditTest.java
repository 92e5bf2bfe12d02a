package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.Empty;
import io.dbfs.common.security.CallPolicy;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.proto.GetTrustRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.supernode.SupernodeConfig;
import io.dbfs.supernode.SupernodeMember;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.supernode.authority.NewSystem;
import io.dbfs.support.audit.AuditLog;
import io.dbfs.test.harness.ContractMethods;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Every method that an administrator may call is audited, unless it is declared as read-only. */
@Timeout(120)
final class AdministrativeAuditTest {

    @TempDir
    private Path directory;

    @Test
    void everyAdministrativeCallIsAuditedWithItsCaller() throws Exception {
        SecurityDirectory host = new SecurityDirectory(directory.resolve("security"));
        NewSystem.found(List.of(new NewSystem.Host(host, "one", List.of(Role.SUPERNODE, Role.ADMIN))), Instant.now());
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
            // Nodes pass all of their services through AuditedCalls, so the declaration suffices for their methods.
            for (String method : administrativeMethods()) {
                long before = linesOfAdministrator(log);
                if (callWithEmptyRequest(admin, method)) {
                    Await.until(method + " is audited", () -> linesOfAdministrator(log) > before);
                }
            }
        }
    }

    /** Leaving revokes the caller's certificate, so it comes last. */
    private static List<String> administrativeMethods() throws Exception {
        return ContractMethods.all().stream()
                .filter(method -> CallPolicy.of(method).allows(Role.ADMIN)
                        && !CallPolicy.of(method).declaration().getReadOnly())
                .map(MethodDescriptor::getFullMethodName)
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
