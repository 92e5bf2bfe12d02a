package io.dbfs.cluster.capability;

import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.common.security.Callers;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.proto.Refusal;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.util.Optional;

/**
 * Checks each call from a caller that is limited to an export. Methods without a rule are refused, so services only see
 * permitted requests. Thread-safe.
 */
public final class CapabilityGuard implements ServerInterceptor {
    private final LimitedCallers callers;
    private final CallRules rules = new CallRules();

    /** @param references finds the chunks of the cluster's files */
    public CapabilityGuard(LimitedCallers callers, ChunkReferences references) {
        this.callers = callers;
        new ContentsRules(references).addTo(rules);
        LockRules.addTo(rules);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        // Most calls have no identity.
        PeerIdentity identity = Callers.IDENTITY.get();
        Optional<LimitedCaller> caller = identity == null ? Optional.empty() : callers.of(identity);
        if (caller.isEmpty()) {
            return next.startCall(call, headers);
        }
        CallRule<Q, A> rule = rules.of(call.getMethodDescriptor());
        if (rule == null) {
            call.close(
                    Status.PERMISSION_DENIED.withDescription(
                            caller.get() + " is restricted to an export and may not call "
                                    + call.getMethodDescriptor().getFullMethodName()),
                    new Metadata());
            return new ServerCall.Listener<>() {};
        }
        Answered<Q, A> answered = new Answered<>(call, rule, caller.get());
        return new Checked<>(next.startCall(answered, headers), answered);
    }

    /** A call whose replies pass the rule. A stream can be refused while other threads of its service still write to it. */
    private static final class Answered<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final CallRule<Q, A> rule;
        private final LimitedCaller caller;
        private boolean headersSent;
        private boolean closed;

        Answered(ServerCall<Q, A> call, CallRule<Q, A> rule, LimitedCaller caller) {
            super(call);
            this.rule = rule;
            this.caller = caller;
        }

        @Override
        public synchronized void sendHeaders(Metadata headers) {
            if (!headersSent && !closed) {
                headersSent = true;
                super.sendHeaders(headers);
            }
        }

        @Override
        public void sendMessage(A reply) {
            send(rule.reply().apply(reply, caller));
        }

        private synchronized void send(A reply) {
            if (!closed) {
                super.sendMessage(reply);
            }
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            if (!closed) {
                closed = true;
                super.close(status, trailers);
            }
        }

        synchronized void refuse(Refusal refusal) {
            sendHeaders(new Metadata());
            send(getMethodDescriptor().parseResponse(new ByteArrayInputStream(Refusals.encoded(refusal))));
            close(Status.OK, new Metadata());
        }
    }

    /** A call whose requests pass the rule. */
    private static final class Checked<Q, A> extends SimpleForwardingServerCallListener<Q> {
        private final Answered<Q, A> call;
        private boolean refused;

        Checked(ServerCall.Listener<Q> service, Answered<Q, A> call) {
            super(service);
            this.call = call;
        }

        @Override
        public void onMessage(Q request) {
            if (refused) {
                return;
            }
            Q checked;
            try {
                call.caller.requireReady();
                checked = call.rule.request().apply(request, call.caller);
            } catch (FsException e) {
                refuse(Refusals.of(e));
                return;
            } catch (NotLeaderException e) {
                // The client finds the leader by itself.
                refuse(Refusals.notLeader(""));
                return;
            }
            super.onMessage(checked);
        }

        private void refuse(Refusal refusal) {
            refused = true;
            call.refuse(refusal);
        }

        @Override
        public void onHalfClose() {
            // Otherwise the service would miss its request.
            if (!refused) {
                super.onHalfClose();
            }
        }

        @Override
        public void onComplete() {
            if (refused) {
                // The service did not end the call, and has to release what it holds for it.
                super.onCancel();
            } else {
                super.onComplete();
            }
        }
    }
}
