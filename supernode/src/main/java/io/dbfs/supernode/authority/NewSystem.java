package io.dbfs.supernode.authority;

import io.dbfs.common.DurableFiles;
import io.dbfs.common.PrivateDirectory;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Initializes a system by creating a CA and the certificates of its first hosts. */
public final class NewSystem {
    private NewSystem() {}

    /**
     * A host with a supernode process.
     *
     * @param certificates where they are stored
     * @param name unique in the system
     * @param roles those that it gets a certificate for; with {@link Role#SUPERNODE}
     */
    public record Host(SecurityDirectory certificates, String name, Collection<Role> roles) {
        public Host {
            roles = List.copyOf(roles);
        }
    }

    /**
     * Stores certificates of a new authority, and the authority itself for the supernode process that will take it into the state: any of
     * the hosts may have the leader.
     *
     * @param hosts at least one
     */
    public static void found(List<Host> hosts, Instant now) throws IOException {
        store(hosts, now, /* allowsPlain= */ false);
    }

    /** Does the same as {@link #found} for a running system, which continues to serve processes without certificates. */
    public static void foundAllowingPlain(List<Host> hosts, Instant now) throws IOException {
        store(hosts, now, /* allowsPlain= */ true);
    }

    private static void store(List<Host> hosts, Instant now, boolean allowsPlain) throws IOException {
        Path mark = unfinishedMark(hosts.get(0).certificates());
        PrivateDirectory.prepareFor(mark);
        DurableFiles.writeSecret(mark, "");
        String system = UUID.randomUUID().toString();
        CertificateAuthority authority = CertificateAuthority.create(system, now);
        List<X509Certificate> issued = new ArrayList<>();
        for (Host host : hosts) {
            for (Role role : host.roles()) {
                KeyPair keys = Certificates.newKeys();
                PeerIdentity identity = new PeerIdentity(system, role, host.name());
                X509Certificate certificate = authority.issue(keys.getPublic(), identity, 1 + issued.size(), now);
                issued.add(certificate);
                new Credentials(
                                keys.getPrivate(),
                                List.of(certificate, authority.certificate()),
                                List.of(authority.certificate()),
                                Set.of(),
                                allowsPlain)
                        .store(host.certificates().of(role));
            }
        }
        AuthorityFiles first = new AuthorityFiles(hosts.get(0).certificates().of(Role.SUPERNODE));
        first.found(authority, issued);
        byte[] groupKey = first.groupKey().orElseThrow().bytes();
        for (Host other : hosts.subList(1, hosts.size())) {
            AuthorityFiles files = new AuthorityFiles(other.certificates().of(Role.SUPERNODE));
            files.storeGroupKey(groupKey);
            files.found(authority, issued);
        }
        DurableFiles.delete(mark);
    }

    /** Returns whether {@link #found} was interrupted on this host. Its certificates are then unusable, and it must be repeated. */
    public static boolean wasInterrupted(SecurityDirectory certificates) {
        return Files.exists(unfinishedMark(certificates));
    }

    private static Path unfinishedMark(SecurityDirectory certificates) {
        return certificates.of(Role.SUPERNODE).resolve("unfinished");
    }
}
