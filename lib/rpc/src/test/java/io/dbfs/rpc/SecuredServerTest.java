package io.dbfs.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TestAuthority;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.ChunkControlGrpc;
import io.dbfs.proto.LookupRequest;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.SyncChunksReply;
import io.dbfs.proto.SyncChunksRequest;
import io.dbfs.rpc.wire.PortLimits;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A server with TLS serves gRPC and the wire protocol to the same callers. */
@Timeout(120)
final class SecuredServerTest {
    private static final TestAuthority AUTHORITY = new TestAuthority("one");
    private static final Credentials NODE = AUTHORITY.issue(Role.NODE, "n1");

    /** Of the server. */
    private volatile Credentials node = NODE;

    private RpcServer server;

    enum Transport {
        GRPC,
        WIRE;

        Channel to(String address, Channels channels) {
            return this == GRPC ? channels.control(address) : channels.calls(address);
        }
    }

    private static final class Service extends ChunkControlGrpc.ChunkControlImplBase {
        @Override
        public void syncChunks(SyncChunksRequest request, StreamObserver<SyncChunksReply> observer) {
            observer.onNext(SyncChunksReply.getDefaultInstance());
            observer.onCompleted();
        }
    }

    @BeforeEach
    void start() throws IOException {
        server = RpcServer.start(
                "127.0.0.1:0",
                List.of(new Service().bindService(), new NamesGrpc.NamesImplBase() {}.bindService()),
                List.of(),
                TransportSecurity.on(() -> node),
                Runnable::run);
    }

    @AfterEach
    void close() {
        server.close();
    }

    private void call(Transport transport, TransportSecurity security) {
        try (Channels channels = new Channels(security)) {
            Channel channel = transport.to("127.0.0.1:" + server.port(), channels);
            SyncChunksReply reply = ChunkControlGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(60, TimeUnit.SECONDS)
                    .syncChunks(SyncChunksRequest.getDefaultInstance());
            assertEquals(SyncChunksReply.getDefaultInstance(), reply);
        }
    }

    private Status.Code refusal(Transport transport, TransportSecurity security) {
        return assertThrows(StatusRuntimeException.class, () -> call(transport, security))
                .getStatus()
                .getCode();
    }

    private static TransportSecurity with(Credentials credentials) throws IOException {
        return TransportSecurity.on(() -> credentials);
    }

    @ParameterizedTest
    @EnumSource
    void rolesMayCallWhatIsTheirs(Transport transport) throws IOException {
        call(transport, with(AUTHORITY.issue(Role.MOUNT, "host-1")));
        assertEquals(Status.Code.PERMISSION_DENIED, refusal(transport, with(AUTHORITY.issue(Role.CLIENT, "somebody"))));
    }

    /** A full handshake looks up the own certificate and whom to trust, and a resumed session needs neither. */
    @Test
    void aSecondConnectionResumesTheSession() throws IOException {
        Credentials mount = AUTHORITY.issue(Role.MOUNT, "host-1");
        AtomicInteger lookups = new AtomicInteger();
        TransportSecurity security = TransportSecurity.on(() -> {
            lookups.incrementAndGet();
            return mount;
        });
        int first = lookupsOf(security, lookups);
        int second = lookupsOf(security, lookups);
        assertTrue(second < first, second + " lookups after " + first);
    }

    private int lookupsOf(TransportSecurity security, AtomicInteger lookups) {
        int before = lookups.get();
        call(Transport.GRPC, security);
        return lookups.get() - before;
    }

    @ParameterizedTest
    @EnumSource
    void strangersAreRefused(Transport transport) throws IOException {
        assertEquals(
                Status.Code.UNAVAILABLE,
                refusal(transport, with(new TestAuthority("two").issue(Role.MOUNT, "host-1"))));
        assertEquals(Status.Code.UNAVAILABLE, refusal(transport, TransportSecurity.off()));
    }

    @ParameterizedTest
    @EnumSource
    void expiredAndRevokedCertificatesAreRefused(Transport transport) throws IOException {
        Credentials expired = AUTHORITY.issue(Role.MOUNT, "host-1", Duration.ofMinutes(-1));
        assertEquals(Status.Code.UNAVAILABLE, refusal(transport, with(expired)));
        Credentials mount = AUTHORITY.issue(Role.MOUNT, "host-1");
        call(transport, with(mount));
        node = new Credentials(
                NODE.key(),
                NODE.chain(),
                NODE.authorities(),
                Set.of(mount.chain().get(0).getSerialNumber()),
                false);
        assertEquals(Status.Code.UNAVAILABLE, refusal(transport, with(mount)));
        call(transport, with(AUTHORITY.issue(Role.MOUNT, "host-1")));
    }

    /** As a storage node that was taken over would do it. */
    @ParameterizedTest
    @EnumSource
    void aStolenCertificateOfANodeIsNoMount(Transport transport) throws IOException {
        Credentials stolen = AUTHORITY.issue(Role.NODE, "n2");
        call(transport, with(stolen));
        try (Channels channels = new Channels(with(stolen))) {
            Channel channel = transport.to("127.0.0.1:" + server.port(), channels);
            StatusRuntimeException refused = assertThrows(
                    StatusRuntimeException.class,
                    () -> NamesGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(60, TimeUnit.SECONDS)
                            .lookup(LookupRequest.getDefaultInstance()));
            assertEquals(Status.Code.PERMISSION_DENIED, refused.getStatus().getCode());
        }
    }

    /** Each of them holds memory outside the heap, also if it sends something now and then. */
    @Test
    void aClientThatNeverFinishesItsHandshakeIsCutOff() throws IOException {
        PortLimits limits = new PortLimits(Duration.ofMillis(500), 1000, 10, 1 << 20);
        SSLEngine engine = Objects.requireNonNull(with(NODE).connect(new InetSocketAddress(0)));
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        TransportSecurity.release(engine);
        try (RpcServer impatient = RpcServer.start(
                        "127.0.0.1:0", List.of(), List.of(), with(NODE), RefusedCalls.IGNORED, limits, Runnable::run);
                Socket client = new Socket(InetAddress.getLoopbackAddress(), impatient.port())) {
            client.getOutputStream().write(hello.array(), 0, hello.position());
            // The server's half of the handshake, and then the end.
            assertNotEquals(0, client.getInputStream().readAllBytes().length);
        }
    }
}
