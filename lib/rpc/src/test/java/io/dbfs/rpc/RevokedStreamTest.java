package io.dbfs.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TestAuthority;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.ChangeLogGrpc;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.FollowRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class RevokedStreamTest {
    private final CountDownLatch cancelled = new CountDownLatch(1);

    private final class EndlessLog extends ChangeLogGrpc.ChangeLogImplBase {
        @Override
        public void follow(FollowRequest request, StreamObserver<FollowReply> client) {
            ((ServerCallStreamObserver<FollowReply>) client).setOnCancelHandler(cancelled::countDown);
            client.onNext(FollowReply.newBuilder().setCurrent(true).build());
        }
    }

    @Test
    void anIdleStreamEndsOnBothSidesWhenItsCertificateIsRevoked() throws Exception {
        TestAuthority authority = new TestAuthority("s-1");
        Credentials own = authority.issue(Role.SUPERNODE, "s");
        Credentials gateway = authority.issue(Role.GATEWAY, "g");
        AtomicReference<Credentials> current = new AtomicReference<>(own);
        try (RpcServer server = RpcServer.start(
                        "127.0.0.1:0",
                        List.of(new EndlessLog().bindService()),
                        List.of(),
                        TransportSecurity.on(current::get),
                        Runnable::run);
                Channels channels = new Channels(TransportSecurity.on(() -> gateway))) {
            Iterator<FollowReply> replies = ChangeLogGrpc.newBlockingStub(
                            channels.control("127.0.0.1:" + server.port()))
                    .follow(FollowRequest.getDefaultInstance());
            assertTrue(replies.next().getCurrent());

            current.set(new Credentials(
                    own.key(),
                    own.chain(),
                    own.authorities(),
                    Set.of(gateway.chain().get(0).getSerialNumber()),
                    false));

            Status status =
                    assertThrows(StatusRuntimeException.class, replies::next).getStatus();
            assertEquals(Status.Code.PERMISSION_DENIED, status.getCode());
            cancelled.await();
        }
    }
}
