package io.dbfs.common.security;

import com.google.protobuf.ByteString;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.PrivateDirectory;
import io.dbfs.common.SharedDirectory;
import io.dbfs.proto.Trust;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The key, certificates and trust settings of a process.
 *
 * @param key the private key of the first certificate
 * @param chain its own certificate, and the CA's that issued it
 * @param authorities certificates of the system's CAs: several while the CA's key is being replaced
 * @param revoked serial numbers of certificates that are no longer trusted
 * @param allowsPlain whether peers without a certificate are trusted too, while a system is moved to TLS
 */
public record Credentials(
        PrivateKey key,
        List<X509Certificate> chain,
        List<X509Certificate> authorities,
        Set<BigInteger> revoked,
        boolean allowsPlain) {
    /** The private key, PKCS #8. Only its owner may read it. */
    public static final String KEY_FILE = "identity.key";
    /** The process's own certificate, followed by its CA's. */
    public static final String CHAIN_FILE = "identity.crt";
    /** The trusted CAs. */
    public static final String AUTHORITIES_FILE = "ca.crt";

    /** Serial numbers of revoked certificates, one in each line. May be missing. */
    static final String REVOKED_FILE = "revoked";
    /** Exists while plain connections are allowed. */
    static final String PLAIN_FILE = "plain";

    private static final String PUBLIC = "rw-r--r--";

    public Credentials {
        revoked = Set.copyOf(revoked);
        chain = List.copyOf(chain);
        authorities = List.copyOf(authorities);
        if (chain.isEmpty() || authorities.isEmpty()) {
            throw new IllegalArgumentException("credentials without a certificate");
        }
    }

    /**
     * Credentials as the supernode has sent them.
     *
     * @param chain of the key's holder, encoded
     * @throws IOException if a certificate cannot be read
     */
    public static Credentials of(PrivateKey key, List<ByteString> chain, Trust trust) throws IOException {
        return new Credentials(
                key,
                Certificates.decode(chain),
                Certificates.decode(trust.getAuthoritiesList()),
                serials(trust),
                trust.getAllowsPlain());
    }

    /**
     * Reads the files of a directory.
     *
     * @throws IOException if one is missing or damaged; the message names it, and never its contents
     */
    public static Credentials load(Path directory) throws IOException {
        try {
            return new Credentials(
                    Pem.key(directory.resolve(KEY_FILE)),
                    certificates(directory.resolve(CHAIN_FILE)),
                    certificates(directory.resolve(AUTHORITIES_FILE)),
                    serials(directory.resolve(REVOKED_FILE)),
                    allowsPlain(directory));
        } catch (AccessDeniedException e) {
            String cause = SharedDirectory.describeClosedParent(directory).orElseThrow(() -> e);
            throw new IOException("the certificate in " + directory + " cannot be read: " + cause, e);
        }
    }

    /**
     * Reads a key and certificates that another CA has issued, to present them to clients that are not members.
     *
     * @throws IOException if one is missing or damaged; the message names it, and never its contents
     */
    static Credentials loadForeign(Path directory) throws IOException {
        List<X509Certificate> chain = certificates(directory.resolve(CHAIN_FILE));
        return new Credentials(Pem.key(directory.resolve(KEY_FILE)), chain, chain, Set.of(), /* allowsPlain= */ false);
    }

    /** Whether the credentials in a directory are of a system that allows plain connections. */
    public static boolean allowsPlain(Path directory) {
        return Files.exists(directory.resolve(PLAIN_FILE));
    }

    private static List<X509Certificate> certificates(Path file) throws IOException {
        List<X509Certificate> found = Pem.certificates(file);
        if (found.isEmpty()) {
            throw new IOException(file + ": contains no certificate");
        }
        return found;
    }

    /** Returns a copy with other trust settings. */
    public Credentials withTrust(Trust trust) throws IOException {
        return new Credentials(
                key, chain, Certificates.decode(trust.getAuthoritiesList()), serials(trust), trust.getAllowsPlain());
    }

    private static Set<BigInteger> serials(Trust trust) {
        return trust.getRevokedSerialsList().stream().map(BigInteger::valueOf).collect(Collectors.toUnmodifiableSet());
    }

    private static Set<BigInteger> serials(Path file) throws IOException {
        if (Files.notExists(file)) {
            return Set.of();
        }
        try (Stream<String> lines = Files.lines(file)) {
            return lines.map(BigInteger::new).collect(Collectors.toUnmodifiableSet());
        } catch (NumberFormatException e) {
            throw new IOException(file + ": damaged (expected: a serial number in each line)", e);
        }
    }

    /**
     * Writes the files, which {@link #load} reads; a running process notices. Only the owner can read the key. After a crash, the key
     * file exists only with its certificate. An interrupted renewal keeps the key, and an interrupted join can be repeated.
     */
    public void store(Path directory) throws IOException {
        Path keyFile = directory.resolve(KEY_FILE);
        if (Files.isReadable(keyFile)
                && !Files.readString(keyFile, StandardCharsets.ISO_8859_1).equals(Pem.of(key))) {
            DurableFiles.delete(keyFile);
        }
        storeTrust(directory);
        DurableFiles.replaceForOwner(directory.resolve(CHAIN_FILE), Pem.of(chain), PUBLIC);
        DurableFiles.replaceForOwner(keyFile, Pem.of(key), "rw-------");
    }

    /** Writes only the trust settings, so that a certificate that another process has just renewed stays in place. */
    public void storeTrust(Path directory) throws IOException {
        PrivateDirectory.prepare(directory);
        DurableFiles.replaceForOwner(
                directory.resolve(REVOKED_FILE),
                revoked.stream().map(serial -> serial + "\n").collect(Collectors.joining()),
                PUBLIC);
        DurableFiles.replaceForOwner(directory.resolve(AUTHORITIES_FILE), Pem.of(authorities), PUBLIC);
        if (allowsPlain) {
            DurableFiles.replaceForOwner(directory.resolve(PLAIN_FILE), "", PUBLIC);
        } else {
            DurableFiles.delete(directory.resolve(PLAIN_FILE));
        }
    }

    /** The holder's own certificate. */
    public X509Certificate certificate() {
        return chain.get(0);
    }

    /** Whether a member's certificate is on the revocation list. */
    public boolean isRevoked(X509Certificate member) {
        return !revoked.isEmpty() && revoked.contains(Certificates.recordedSerial(member));
    }

    /** Returns the holder's identity. */
    public PeerIdentity identity() {
        return Certificates.identity(chain.get(0))
                .orElseThrow(() -> new IllegalStateException("a certificate without a DBFS identity"));
    }
}
