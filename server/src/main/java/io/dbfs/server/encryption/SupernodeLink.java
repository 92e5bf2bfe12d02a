package io.dbfs.server.encryption;

import io.dbfs.client.connection.CertificateRenewal;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls the supernode with the certificate of a server. */
public final class SupernodeLink implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final SecurityDirectory certificates;
    private final Role role;
    private volatile Supplier<List<String>> supernodes;
    private @Nullable Channels channels;
    private @Nullable GroupCalls calls;

    public SupernodeLink(SecurityDirectory certificates, Role role, List<String> supernodes) {
        this.certificates = certificates;
        this.role = role;
        this.supernodes = () -> supernodes;
    }

    /** Uses the addresses that a running server knows. */
    void follow(Supplier<List<String>> addresses) {
        supernodes = addresses;
    }

    List<String> addresses() {
        return supernodes.get();
    }

    /** Renews a certificate that has expired while its server was stopped. */
    void ensureValid() throws IOException {
        new CertificateRenewal(certificates, role, this::addresses, new SystemIdentity(), TIMEOUT).ensureValid();
    }

    <Q, A> A call(MethodDescriptor<Q, A> method, Q request) throws IOException {
        return calls().call(method, request);
    }

    private synchronized GroupCalls calls() throws IOException {
        if (calls == null) {
            channels = new Channels(certificates.open(role).alwaysEncrypted());
            calls = new SystemGroups(this::addresses, channels::control, RetryPolicy.of(TIMEOUT)).supernode();
        }
        return calls;
    }

    @Override
    public synchronized void close() {
        if (channels != null) {
            channels.close();
        }
    }
}
