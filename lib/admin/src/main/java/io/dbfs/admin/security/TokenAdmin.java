package io.dbfs.admin.security;

import io.dbfs.admin.connection.Polling;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.CreateTokenReply;
import io.dbfs.proto.CreateTokenRequest;
import io.dbfs.proto.ListTokensRequest;
import io.dbfs.proto.RevokeTokenRequest;
import io.dbfs.proto.SecurityGrpc;
import java.util.List;

/** Creates, lists and revokes join tokens. */
public record TokenAdmin(SystemAccess access) {
    /** Waits until a new supernode has committed its certificate authority, which takes a few seconds. */
    public void awaitAuthority() {
        if (!Polling.await(this::hasAuthority, access.timeout())) {
            throw CommandFailure.unavailable(
                    "the supernode has no certificate authority yet; see its log, and run the command again");
        }
    }

    private boolean hasAuthority() {
        try {
            list();
            return true;
        } catch (FsException e) {
            if (e.errno() != Errno.EOPNOTSUPP) {
                throw e;
            }
            return false;
        }
    }

    /** Creates a token. The result is the only place where its text appears. */
    public HostViews.Token create(CreateTokenRequest request) {
        CreateTokenReply reply = access.supernode(SecurityGrpc.getCreateTokenMethod(), request);
        return HostViews.Token.of(reply.getToken(), reply.getInfo());
    }

    /** Returns the unexpired tokens, without their secrets. */
    public List<HostViews.Token> list() {
        return access
                .supernode(SecurityGrpc.getListTokensMethod(), ListTokensRequest.getDefaultInstance())
                .getTokensList()
                .stream()
                .map(token -> HostViews.Token.of(null, token))
                .toList();
    }

    /** Revokes a token, so that no further host can join with it. */
    public void revoke(String id) {
        access.supernode(
                SecurityGrpc.getRevokeTokenMethod(),
                RevokeTokenRequest.newBuilder().setId(id).build());
    }
}
