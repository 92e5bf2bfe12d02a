package io.dbfs.supernode.authority;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.AuthorityRecord;
import io.dbfs.proto.SecurityRecord;
import io.dbfs.proto.Trust;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** An administrator's request for a new CA and a new capability key. */
record CaRotation(SystemAuthority authority, SharedSecrets secrets) {
    /**
     * Replaces a CA, unless that has already happened.
     *
     * @param certificate that of the CA, or empty for the current one
     */
    CompletableFuture<Trust> replace(ByteString certificate) {
        return unlessReplaced(
                certificate,
                before -> rotate(before)
                        // An earlier attempt of the same request may have been committed meanwhile.
                        .exceptionallyCompose(failure ->
                                unlessReplaced(certificate, unchanged -> CompletableFuture.failedFuture(failure))));
    }

    /** The CA comes last, because it marks the request as complete. */
    private CompletableFuture<Trust> rotate(SecurityRecord before) {
        return authority
                .read(secrets::successor)
                .thenCompose(authority::apply)
                .thenCompose(renewed -> authority.rotate(before));
    }

    private CompletableFuture<Trust> unlessReplaced(
            ByteString certificate, Function<SecurityRecord, CompletableFuture<Trust>> action) {
        return authority.authorities().thenCompose(state -> {
            int position = certificate.isEmpty()
                    ? 0
                    : state.getAuthoritiesList().stream()
                            .map(AuthorityRecord::getCertificate)
                            .toList()
                            .indexOf(certificate);
            if (position < 0) {
                throw new FsException(
                        Errno.EINVAL,
                        "replaces: not a CA of this system (expected: the first one that GetTrust returns)");
            }
            return position == 0 ? action.apply(state) : authority.trust();
        });
    }
}
