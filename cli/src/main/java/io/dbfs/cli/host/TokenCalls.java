package io.dbfs.cli.host;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Role;
import io.dbfs.proto.CreateTokenReply;
import io.dbfs.proto.CreateTokenRequest;
import io.dbfs.proto.ListTokensRequest;
import io.dbfs.proto.RevokeTokenReply;
import io.dbfs.proto.RevokeTokenRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.proto.TokenInfo;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** A system's tokens, for an administrator. */
public final class TokenCalls {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_NANOS = Duration.ofMillis(100).toNanos();

    private final LongSupplier nanoTime = System::nanoTime;
    private final GroupCalls supernode;

    TokenCalls(List<String> supernodes, Channels channels) {
        supernode = new SystemGroups(() -> supernodes, channels::control, RetryPolicy.of(TIMEOUT)).supernode();
    }

    /** Waits until a new supernode has taken its authority into its state, which it does within seconds. */
    void awaitAuthority() {
        long start = nanoTime.getAsLong();
        while (true) {
            try {
                List<TokenInfo> unused = list();
                return;
            } catch (FsException e) {
                if (e.errno() != Errno.EOPNOTSUPP || nanoTime.getAsLong() - start > TIMEOUT.toNanos()) {
                    throw e;
                }
                LockSupport.parkNanos(this, POLL_NANOS);
            }
        }
    }

    /** Calls of its leader. */
    public TokenCalls(GroupCalls supernode) {
        this.supernode = supernode;
    }

    /** A token for one host and one hour. */
    CreateTokenReply create(List<Role> roles) {
        return create(CreateTokenRequest.newBuilder()
                .addAllRoles(roles.stream().map(Role::text).toList())
                .build());
    }

    /** Makes a token. */
    public CreateTokenReply create(CreateTokenRequest request) {
        return supernode.call(SecurityGrpc.getCreateTokenMethod(), request);
    }

    List<TokenInfo> list() {
        return supernode
                .call(SecurityGrpc.getListTokensMethod(), ListTokensRequest.getDefaultInstance())
                .getTokensList();
    }

    /** Ends a token: nobody joins with it any more. */
    public void revoke(String id) {
        RevokeTokenReply unused = supernode.call(
                SecurityGrpc.getRevokeTokenMethod(),
                RevokeTokenRequest.newBuilder().setId(id).build());
    }
}
