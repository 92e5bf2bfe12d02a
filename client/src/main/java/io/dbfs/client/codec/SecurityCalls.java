package io.dbfs.client.codec;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.KeyProof;
import io.dbfs.proto.GetTrustRequest;
import io.dbfs.proto.LeaveSystemReply;
import io.dbfs.proto.LeaveSystemRequest;
import io.dbfs.proto.RenewRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.rpc.leader.RemoteCall;
import io.grpc.Channel;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;

/** Builds a member's requests to the certificate authority (CA) of its system. */
public final class SecurityCalls {
    private SecurityCalls() {}

    private interface Reading {
        Credentials read() throws IOException;
    }

    /** The credentials with updated trusted CAs and revocations, and the current addresses of the supernode. */
    public record Trusting(Credentials credentials, List<String> supernodes) {}

    /** Fetches the trusted CAs and the revoked certificates. */
    public static RemoteCall<Trusting> trust(Credentials current) {
        return RemoteCall.of(SecurityGrpc.getGetTrustMethod(), GetTrustRequest.getDefaultInstance())
                .map(reply ->
                        new Trusting(valid(() -> current.withTrust(reply.getTrust())), reply.getSupernodesList()));
    }

    /** Starts a call that needs a client certificate. Only its status is of interest. */
    public static Future<?> probe(Channel supernode, Duration timeout) {
        return SecurityGrpc.newFutureStub(supernode)
                .withDeadlineAfter(timeout)
                .getTrust(GetTrustRequest.getDefaultInstance());
    }

    /** Returns usable credentials for the same key. Needs no client certificate. */
    public static RemoteCall<Credentials> recertify(Credentials current) {
        return RemoteCall.of(SecurityGrpc.getRecertifyMethod(), KeyProof.of(current))
                .map(reply -> valid(() -> reply.getChainCount() == 0
                        ? current.withTrust(reply.getTrust())
                        : Credentials.of(current.key(), reply.getChainList(), reply.getTrust())));
    }

    /** Requests a new certificate for the same key. */
    public static RemoteCall<Credentials> renew(Credentials current) {
        RenewRequest request = RenewRequest.newBuilder()
                .setPublicKey(ByteString.copyFrom(
                        current.chain().get(0).getPublicKey().getEncoded()))
                .build();
        return RemoteCall.of(SecurityGrpc.getRenewMethod(), request)
                .map(reply -> valid(() -> Credentials.of(current.key(), reply.getChainList(), reply.getTrust())));
    }

    /** Removes the caller's identity from the system, which revokes all its certificates. */
    static RemoteCall<LeaveSystemReply> leave() {
        return RemoteCall.of(SecurityGrpc.getLeaveMethod(), LeaveSystemRequest.getDefaultInstance());
    }

    private static Credentials valid(Reading reading) {
        try {
            return reading.read();
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
