package io.dbfs.supernode.authority;

import io.dbfs.common.DurableFiles;
import io.dbfs.common.PrivateDirectory;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The authority's files of a supernode process, in the directory of its certificate:
 *
 * <ul>
 *   <li>{@code group.key} decrypts the private keys in the replicated state. All processes share it, so a lost key can be
 *       copied from another process.
 *   <li>{@code ca.key} and the first certificate of {@code ca.crt} form a pending CA. The leader imports it into the state
 *       as the issuing CA, and {@code ca.key} is then deleted. This is how a new system is initialized. In a running group,
 *       every process gets the same files, because any of them may lead. If all copies of {@code group.key} are lost,
 *       {@link #found} creates a new CA, and all members must join again.
 *   <li>{@code issued.crt} contains the certificates that the pending CA has already issued.
 * </ul>
 *
 * Not thread-safe.
 */
public final class AuthorityFiles {
    private static final String GROUP_KEY = "group.key";
    private static final String AUTHORITY_KEY = "ca.key";
    private static final String AUTHORITY = "ca.crt";
    private static final String ISSUED = "issued.crt";

    private final Path directory;
    private volatile boolean imported;

    public AuthorityFiles(Path directory) {
        this.directory = directory;
    }

    /**
     * An authority that is not in the state yet.
     *
     * @param issued what it has issued
     * @param allowsPlain as the credentials beside it say
     */
    record Founded(CertificateAuthority authority, List<X509Certificate> issued, boolean allowsPlain) {}

    /**
     * Stores a new authority, which this process takes into the state when it leads.
     *
     * @param issued certificates of the system's first processes, with different serial numbers. If the system has had an authority
     *     before, they are higher than all that it has used or skipped
     */
    public void found(CertificateAuthority authority, List<X509Certificate> issued) throws IOException {
        PrivateDirectory.prepare(directory);
        if (groupKey().isEmpty()) {
            storeGroupKey(GroupKey.create().bytes());
        }
        // The key of an earlier pending CA must never be paired with the new certificate.
        DurableFiles.delete(directory.resolve(AUTHORITY_KEY));
        DurableFiles.write(directory.resolve(ISSUED), Pem.of(issued));
        DurableFiles.write(directory.resolve(AUTHORITY), Pem.of(List.of(authority.certificate())));
        // The key is written last, because it marks the CA as complete.
        DurableFiles.writeSecret(directory.resolve(AUTHORITY_KEY), Pem.of(authority.key()));
    }

    /** Stores the group key that a supernode process receives when it joins. */
    public void storeGroupKey(byte[] key) throws IOException {
        PrivateDirectory.prepare(directory);
        DurableFiles.writeSecret(
                directory.resolve(GROUP_KEY), HexFormat.of().formatHex(new GroupKey(key).bytes()) + "\n");
    }

    /** Whether the key that opens the authorities in the replicated state exists. */
    public boolean hasGroupKey() {
        return Files.exists(directory.resolve(GROUP_KEY));
    }

    /** Whether a new authority has yet to be taken into the replicated state. */
    public boolean isPending() {
        return Files.exists(directory.resolve(AUTHORITY_KEY));
    }

    Optional<GroupKey> groupKey() throws IOException {
        Path file = directory.resolve(GROUP_KEY);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new GroupKey(HexFormat.of().parseHex(Files.readString(file).strip())));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is damaged (expected: " + 2 * GroupKey.BYTES + " hexadecimal digits)");
        }
    }

    /** The authority that waits to be taken into the state. */
    Optional<Founded> founded() throws IOException {
        Path keyFile = directory.resolve(AUTHORITY_KEY);
        if (!Files.exists(keyFile)) {
            return Optional.empty();
        }
        PrivateKey key = Pem.key(keyFile);
        List<X509Certificate> authority = Pem.certificates(directory.resolve(AUTHORITY));
        if (authority.isEmpty()) {
            throw new IOException(directory.resolve(AUTHORITY) + ": contains no certificate");
        }
        Path issued = directory.resolve(ISSUED);
        return Optional.of(new Founded(
                new CertificateAuthority(authority.get(0), key),
                Files.exists(issued) ? Pem.certificates(issued) : List.of(),
                Credentials.allowsPlain(directory)));
    }

    /** As {@link #isPending}, but remains true after this object has deleted the files. Thread-safe. */
    boolean hasFounded() {
        return isPending() || imported;
    }

    /** Deletes the pending CA once it is in the replicated state. */
    void deleteFounded() throws IOException {
        imported = true;
        Files.deleteIfExists(directory.resolve(AUTHORITY_KEY));
        Files.deleteIfExists(directory.resolve(ISSUED));
        DurableFiles.sync(directory);
    }
}
