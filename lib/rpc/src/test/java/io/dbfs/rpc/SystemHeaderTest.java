package io.dbfs.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.common.security.TestAuthority;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.ChunkControlGrpc;
import io.dbfs.proto.SyncChunksReply;
import io.dbfs.proto.SyncChunksRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both transports refuse clients of another system before a service sees their requests. */
final class SystemHeaderTest {
    private static final String OURS = "11111111-1111-1111-1111-111111111111";
    private static final String THEIRS = "22222222-2222-2222-2222-222222222222";
    private static final TestAuthority AUTHORITY = new TestAuthority("one");

    private final AtomicInteger served = new AtomicInteger();
    private final SystemIdentity system = new SystemIdentity();

    private final class Service extends ChunkControlGrpc.ChunkControlImplBase {
        @Override
        public void syncChunks(SyncChunksRequest request, StreamObserver<SyncChunksReply> observer) {
            served.incrementAndGet();
            observer.onNext(SyncChunksReply.getDefaultInstance());
            observer.onCompleted();
        }
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void onlyClientsOfAnotherSystemAreRefused(boolean wire, boolean tls) throws IOException {
        try (RpcServer server = start(tls);
                Channels ours = client(tls, OURS);
                Channels theirs = client(tls, THEIRS);
                Channels unknown = client(tls, "")) {
            assertEquals(Status.OK, call(server, theirs, wire), "the server is being upgraded and has no id yet");

            system.adopt(OURS);
            Status refusal = call(server, theirs, wire);

            assertEquals(Status.Code.FAILED_PRECONDITION, refusal.getCode());
            assertTrue(
                    String.valueOf(refusal.getDescription())
                            .startsWith("the server belongs to system " + OURS + ", but the client belongs to system "
                                    + THEIRS),
                    refusal.toString());
            assertEquals(1, served.get());
            assertEquals(1, system.foreignPeers().recent().size());
            assertEquals(Status.OK, call(server, ours, wire));
            assertEquals(Status.OK, call(server, unknown, wire));

            unknown.security().system().adopt(THEIRS);
            assertEquals(
                    Status.Code.FAILED_PRECONDITION, call(server, unknown, wire).getCode());
        }
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aNewServerRefusesMembersOfAnySystemUntilItHasJoinedOne(boolean wire) throws IOException {
        system.markNew();
        try (RpcServer server = start(false);
                Channels ours = client(false, OURS)) {
            assertEquals(Status.Code.UNAVAILABLE, call(server, ours, wire).getCode());
            assertEquals(0, served.get());

            system.adopt(OURS);
            assertEquals(Status.OK, call(server, ours, wire));
        }
    }

    private RpcServer start(boolean tls) throws IOException {
        return RpcServer.start(
                "127.0.0.1:0",
                List.of(new Service().bindService()),
                List.of(),
                security(tls, Role.NODE).withSystem(system),
                Runnable::run);
    }

    private static Channels client(boolean tls, String id) throws IOException {
        Channels channels = new Channels(security(tls, Role.MOUNT));
        channels.security().system().adopt(id);
        return channels;
    }

    private static TransportSecurity security(boolean tls, Role role) throws IOException {
        Credentials credentials = AUTHORITY.issue(role, "host");
        return tls ? TransportSecurity.on(() -> credentials) : TransportSecurity.off();
    }

    private static Status call(RpcServer server, Channels channels, boolean wire) {
        String address = "127.0.0.1:" + server.port();
        try {
            var _ = ChunkControlGrpc.newBlockingStub(wire ? channels.calls(address) : channels.control(address))
                    .syncChunks(SyncChunksRequest.getDefaultInstance());
            return Status.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus();
        }
    }
}
