package io.dbfs.s3;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.Credentials;
import io.dbfs.proto.CertifyS3EndpointReply;
import io.dbfs.proto.CertifyS3EndpointRequest;
import io.dbfs.proto.UsersGrpc;
import io.dbfs.rpc.leader.GroupCalls;
import java.io.IOException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A certificate of the system's CA for the names of an endpoint. The gateway's own has no host names, which S3 clients require. The key
 * exists only in memory. The certificate is requested at the first handshake, so that servers can start in any order. Thread-safe.
 */
public final class EndpointCertificate implements Supplier<Credentials> {
    private static final Logger LOG = LoggerFactory.getLogger(EndpointCertificate.class);
    /** A certificate is valid for seven days, so daily renewal tolerates a supernode outage of six days. */
    private static final Duration RENEWAL = Duration.ofDays(1);

    private static final Duration RETRY = Duration.ofMinutes(1);

    private final GroupCalls supernode;
    private final List<String> names;
    private final InstantSource clock;
    /** All certificates use one key pair, because a handshake requests the key and the chain separately. */
    private final KeyPair keys = Certificates.newKeys();

    @GuardedBy("this")
    private @Nullable Credentials current;

    @GuardedBy("this")
    private Instant due = Instant.MIN;

    public EndpointCertificate(GroupCalls supernode, List<String> names, InstantSource clock) {
        this.supernode = supernode;
        this.names = List.copyOf(names);
        this.clock = clock;
    }

    /** Returns the certificate, and renews it if that is due. Fails with an FsException only if there has never been one. */
    @Override
    public synchronized Credentials get() {
        Instant now = clock.instant();
        if (current != null && now.isBefore(due)) {
            return current;
        }
        try {
            current = request();
            due = now.plus(RENEWAL);
        } catch (FsException e) {
            LOG.warn("cannot get a certificate for the S3 endpoint: {}", e.explanation());
            if (current == null) {
                throw e;
            }
            due = clock.instant().plus(RETRY);
        }
        return current;
    }

    private Credentials request() {
        CertifyS3EndpointReply reply = supernode.call(
                UsersGrpc.getCertifyS3EndpointMethod(),
                CertifyS3EndpointRequest.newBuilder()
                        .setPublicKey(ByteString.copyFrom(keys.getPublic().getEncoded()))
                        .addAllNames(names)
                        .build());
        try {
            List<X509Certificate> chain = Certificates.decode(reply.getChainList());
            return new Credentials(keys.getPrivate(), chain, chain, Set.of(), false);
        } catch (IOException e) {
            throw new FsException(Errno.EIO, "the supernode has sent " + e.getMessage(), e);
        }
    }
}
