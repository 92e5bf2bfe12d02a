package io.dbfs.supernode;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.common.Caller;
import io.dbfs.common.security.Callers;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.supernode.authority.AuthorityFiles;
import io.dbfs.supernode.authority.AuthorityKeys;
import io.dbfs.supernode.authority.AuthorityUpkeep;
import io.dbfs.supernode.authority.CertificateAuthority;
import io.dbfs.supernode.authority.SecurityService;
import io.dbfs.supernode.authority.SharedSecrets;
import io.dbfs.supernode.authority.SystemAuthority;
import io.dbfs.supernode.authority.TokenRequests;
import io.dbfs.supernode.export.CapabilityService;
import io.dbfs.supernode.export.ExportsService;
import io.dbfs.supernode.export.SessionOwners;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.supernode.namespace.ExportedNames;
import io.dbfs.supernode.namespace.NamesService;
import io.dbfs.supernode.registry.ClusterRegistry;
import io.dbfs.supernode.session.MountProfiles;
import io.dbfs.supernode.session.OrphanHolders;
import io.dbfs.supernode.session.SessionLeases;
import io.dbfs.supernode.session.SessionReaper;
import io.dbfs.supernode.session.SessionsService;
import io.dbfs.support.audit.AuditLog;
import io.dbfs.support.invalidation.InvalidationSubscribers;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The authority's service on an in-memory state, called as somebody. */
final class AuthoritySystem implements AutoCloseable {
    private final LocalGroup group =
            new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), InstantSource.system());
    private final AuthorityFiles files;
    private final AuthorityUpkeep upkeep;
    private final AuditLog audit;
    final SupernodeState state;
    final SecurityService service;
    final CapabilityService capabilities;
    final ExportsService exports;
    final ExportedNames names;
    final SessionsService sessions;

    AuthoritySystem(Path directory) {
        InstantSource clock = InstantSource.system();
        files = new AuthorityFiles(directory);
        state = new SupernodeState(group, raftAddress -> "", Caller.ROOT);
        AuthorityKeys keys = new AuthorityKeys(Optional.of(files));
        SystemAuthority authority = new SystemAuthority(state, keys, clock);
        SharedSecrets secrets = new SharedSecrets(keys, clock);
        capabilities = new CapabilityService(state, secrets);
        upkeep = new AuthorityUpkeep(state, authority, Optional.of(files), secrets);
        audit = new AuditLog(Optional.of(directory.resolve("audit.log")), AuditLog.DEFAULT_BYTES_MAX, clock);
        TokenRequests tokens = new TokenRequests(authority, () -> List.of("a:7400"));
        service = new SecurityService(state, authority, keys, tokens, secrets, audit);
        exports = new ExportsService(state, authority, audit);
        LongSupplier nanoTime = System::nanoTime;
        OrphanHolders orphans = new OrphanHolders(state);
        names = new ExportedNames(
                state,
                new NamesService(
                        state,
                        new ClusterRegistry(nanoTime, new SplittableRandom(1)),
                        orphans,
                        new InvalidationSubscribers(nanoTime),
                        () -> false),
                (scope, reader, operation) -> {});
        SessionLeases leases = new SessionLeases(SupernodeConfig.DEFAULT_SESSION_LEASE, nanoTime);
        sessions = new SessionsService(
                state,
                leases,
                new SessionReaper(state, leases),
                orphans,
                new SessionOwners(state),
                new MountProfiles(System::nanoTime));
    }

    /** Makes an authority in files, which the service takes over. */
    void found() throws IOException {
        files.found(CertificateAuthority.create("s-1", InstantSource.system().instant()), List.of());
        upkeep.tick();
    }

    /** Calls a method as somebody; null: without a certificate. */
    <Q, A> A call(@Nullable PeerIdentity caller, Q request, BiConsumer<Q, StreamObserver<A>> method) {
        List<A> replies = begin(caller, request, method);
        assertEquals(1, replies.size());
        return replies.get(0);
    }

    /** The same for a call that may wait; the list gets its reply. */
    <Q, A> List<A> begin(@Nullable PeerIdentity caller, Q request, BiConsumer<Q, StreamObserver<A>> method) {
        List<A> replies = new CopyOnWriteArrayList<>();
        Context.current().withValue(Callers.IDENTITY, caller).run(() -> method.accept(request, new Answer<>(replies)));
        return replies;
    }

    private record Answer<A>(List<A> replies) implements StreamObserver<A> {
        @Override
        public void onNext(A reply) {
            replies.add(reply);
        }

        @Override
        public void onError(Throwable failure) {
            throw new AssertionError(failure);
        }

        @Override
        public void onCompleted() {
            assertEquals(1, replies.size());
        }
    }

    static List<X509Certificate> certificates(List<ByteString> encoded) throws CertificateException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (ByteString certificate : encoded) {
            certificates.add((X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(certificate.toByteArray())));
        }
        return certificates;
    }

    /** Also finishes the audit log. */
    @Override
    public void close() {
        audit.close();
        group.close();
    }
}
