package io.dbfs.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TestAuthority;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.ChunkControlGrpc;
import io.dbfs.proto.GetTrustRequest;
import io.dbfs.proto.ListPlainClientsRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.proto.SyncChunksReply;
import io.dbfs.proto.SyncChunksRequest;
import io.dbfs.proto.WireGrpc;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** While a system is moved to TLS, processes with and without certificates serve each other. */
@Timeout(120)
final class PlainPeersTest {
    private static final TestAuthority AUTHORITY = new TestAuthority("one");
    private static final Credentials MOUNT = AUTHORITY.issue(Role.MOUNT, "host-1");
    private static final Credentials NODE = AUTHORITY.issue(Role.NODE, "n1");

    private volatile boolean allowsPlain = true;
    private int port;
    private Runnable stop = () -> {};

    enum Transport {
        GRPC,
        WIRE
    }

    private static final class Service extends ChunkControlGrpc.ChunkControlImplBase {
        @Override
        public void syncChunks(SyncChunksRequest request, StreamObserver<SyncChunksReply> observer) {
            observer.onNext(SyncChunksReply.getDefaultInstance());
            observer.onCompleted();
        }
    }

    private TransportSecurity with(Credentials credentials) throws IOException {
        return TransportSecurity.on(() -> new Credentials(
                credentials.key(), credentials.chain(), credentials.authorities(), credentials.revoked(), allowsPlain));
    }

    private void start(TransportSecurity security) throws IOException {
        RpcServer server = RpcServer.start(
                "127.0.0.1:0",
                List.of(new Service().bindService(), new SecurityGrpc.SecurityImplBase() {}.bindService()),
                List.of(),
                security,
                Runnable::run);
        port = server.port();
        stop = server::close;
    }

    @AfterEach
    void close() {
        stop.run();
    }

    private Channel channel(Transport transport, Channels channels) {
        String address = "127.0.0.1:" + port;
        return transport == Transport.GRPC ? channels.control(address) : channels.calls(address);
    }

    /** With the first call's failure repeated, as all callers do: it finds out how the server speaks. */
    private static void call(Channel channel) {
        SyncChunksReply reply = ChunkControlGrpc.newBlockingStub(channel)
                .withDeadlineAfter(60, TimeUnit.SECONDS)
                .withWaitForReady()
                .syncChunks(SyncChunksRequest.getDefaultInstance());
        assertEquals(SyncChunksReply.getDefaultInstance(), reply);
    }

    @ParameterizedTest
    @EnumSource
    void aServerWithACertificateServesBothUntilItRequiresOne(Transport transport) throws IOException {
        start(with(NODE));
        try (Channels plain = new Channels();
                Channels encrypted = new Channels(with(MOUNT))) {
            Channel known = channel(transport, plain);
            call(known);
            call(channel(transport, encrypted));

            allowsPlain = false;
            StatusRuntimeException refused = assertThrows(StatusRuntimeException.class, () -> call(known));
            assertEquals(
                    transport == Transport.GRPC ? Status.Code.PERMISSION_DENIED : Status.Code.UNAVAILABLE,
                    refused.getStatus().getCode());
            call(channel(transport, encrypted));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aClientWithACertificateCallsAServerWithoutOne(Transport transport) throws IOException {
        start(TransportSecurity.off());
        try (Channels channels = new Channels(with(MOUNT))) {
            // The wire protocol asks for its port by gRPC.
            call(channel(Transport.GRPC, channels));
            call(channel(transport, channels));
        }
    }

    @Test
    void theAuthorityIsNeverUsedInPlain() throws IOException {
        start(with(NODE));
        try (Channels plain = new Channels()) {
            StatusRuntimeException refused = assertThrows(
                    StatusRuntimeException.class,
                    () -> SecurityGrpc.newBlockingStub(channel(Transport.GRPC, plain))
                            .getTrust(GetTrustRequest.getDefaultInstance()));
            assertEquals(Status.Code.PERMISSION_DENIED, refused.getStatus().getCode());
        }
    }

    @Test
    void plainClientsAreCounted() throws IOException {
        start(with(NODE));
        try (Channels plain = new Channels();
                Channels admin = new Channels(with(AUTHORITY.issue(Role.ADMIN, "root")))) {
            call(channel(Transport.WIRE, plain));
            var listed = WireGrpc.newBlockingStub(channel(Transport.GRPC, admin))
                    .listPlainClients(ListPlainClientsRequest.getDefaultInstance());
            assertEquals(1, listed.getClientsCount());
            assertEquals("127.0.0.1", listed.getClients(0).getHost());
            // One for frames, and the one by which it asked for their port.
            assertEquals(2, listed.getClients(0).getConnections());
        }
    }
}
