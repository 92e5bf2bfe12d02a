package io.dbfs.cluster.capability;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.security.Callers;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.proto.ChangesGrpc;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.WatchReply;
import io.dbfs.proto.WatchRequest;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What nobody has thought of is not open to those who are limited to an export. */
class CapabilityGuardTest {
    private static final PeerIdentity LIMITED = new PeerIdentity("s-1", Role.MOUNT, "laptop", "projects");
    private static final PeerIdentity UNLIMITED = new PeerIdentity("s-1", Role.MOUNT, "desktop");

    private final CapabilityGuard guard = new CapabilityGuard(LimitedCallers.refused(), (file, chunk) -> true);

    /** How a call of a method without a rule ends; OK: it reaches the service. */
    private <Q, A> Status.Code call(@Nullable PeerIdentity caller, MethodDescriptor<Q, A> method) throws Exception {
        Ended<Q, A> call = new Ended<>(method);
        Context.current()
                .withValue(Callers.IDENTITY, caller)
                .call(() -> guard.interceptCall(call, new Metadata(), (served, headers) -> {
                    served.close(Status.OK, headers);
                    return new ServerCall.Listener<>() {};
                }));
        return call.status.getCode();
    }

    @Test
    void aMethodWithoutARuleIsRefused() throws Exception {
        assertEquals(Status.Code.PERMISSION_DENIED, call(LIMITED, RegistryGrpc.getGetStatusMethod()));
        assertEquals(Status.Code.OK, call(UNLIMITED, RegistryGrpc.getGetStatusMethod()));
        assertEquals(Status.Code.OK, call(null, RegistryGrpc.getGetStatusMethod()));
    }

    @Test
    void aRefusedStreamIsCancelledForItsServiceWhoseRepliesAreDropped() throws Exception {
        for (boolean replied : List.of(false, true)) {
            Ended<WatchRequest, WatchReply> call = new Ended<>(ChangesGrpc.getWatchMethod());
            List<ServerCall<WatchRequest, WatchReply>> served = new ArrayList<>();
            ServerCall.Listener<WatchRequest> requests = Context.current()
                    .withValue(Callers.IDENTITY, LIMITED)
                    .call(() -> guard.interceptCall(call, new Metadata(), (stream, headers) -> {
                        served.add(stream);
                        return new ServerCall.Listener<>() {
                            @Override
                            public void onCancel() {
                                call.events.add("cancelled");
                            }
                        };
                    }));
            ServerCall<WatchRequest, WatchReply> service = served.get(0);
            if (replied) {
                service.sendHeaders(new Metadata());
            }
            requests.onMessage(WatchRequest.newBuilder().setSession(1).build());
            if (!replied) {
                service.sendHeaders(new Metadata());
            }
            service.sendMessage(WatchReply.getDefaultInstance());
            service.close(Status.OK, new Metadata());
            requests.onComplete();
            assertEquals(List.of("headers", "message", "closed", "cancelled"), call.events);
        }
    }

    private static final class Ended<Q, A> extends ServerCall<Q, A> {
        private final MethodDescriptor<Q, A> method;
        private final List<String> events = new ArrayList<>();
        private Status status = Status.UNKNOWN;

        Ended(MethodDescriptor<Q, A> method) {
            this.method = method;
        }

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {
            events.add("headers");
        }

        @Override
        public void sendMessage(A message) {
            events.add("message");
        }

        @Override
        public void close(Status ended, Metadata trailers) {
            status = ended;
            events.add("closed");
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public MethodDescriptor<Q, A> getMethodDescriptor() {
            return method;
        }
    }
}
