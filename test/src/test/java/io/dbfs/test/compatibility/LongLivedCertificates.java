package io.dbfs.test.compatibility;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Signs the certificates written by {@code dbfs init --no-start} again with a validity period of 200 years, so that a test fixture does not
 * expire. Keys, names, serial numbers and extensions are unchanged.
 *
 * <p>scripts/packaging/release-data runs this source file with the libraries of the release, so it must not use other classes of this project.
 */
final class LongLivedCertificates {
    private static final Instant NOT_BEFORE = Instant.parse("2000-01-01T00:00:00Z");
    private static final Instant NOT_AFTER = Instant.parse("2200-01-01T00:00:00Z");

    private final ContentSigner signer;
    /** Signatures are randomized, and a certificate that occurs in several files must be identical in all of them. */
    private final Map<X509CertificateHolder, X509CertificateHolder> extended = new HashMap<>();

    private LongLivedCertificates(ContentSigner signer) {
        this.signer = signer;
    }

    /** The only argument is the security directory of a system that has not been started yet. */
    public static void main(String[] arguments) throws IOException, OperatorCreationException {
        Path security = Path.of(arguments[0]);
        PrivateKeyInfo key =
                (PrivateKeyInfo) read(security.resolve("supernode/ca.key")).get(0);
        LongLivedCertificates certificates = new LongLivedCertificates(
                new JcaContentSignerBuilder("SHA256withECDSA").build(new JcaPEMKeyConverter().getPrivateKey(key)));
        try (Stream<Path> files = Files.walk(security)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".crt")).toList()) {
                certificates.rewrite(file);
            }
        }
    }

    private void rewrite(Path file) throws IOException {
        List<Object> originals = read(file);
        try (Writer text = Files.newBufferedWriter(file);
                JcaPEMWriter pem = new JcaPEMWriter(text)) {
            for (Object original : originals) {
                pem.writeObject(extended.computeIfAbsent((X509CertificateHolder) original, this::extend));
            }
        }
    }

    private X509CertificateHolder extend(X509CertificateHolder original) {
        X509v3CertificateBuilder builder = new X509v3CertificateBuilder(
                original.getIssuer(),
                original.getSerialNumber(),
                Date.from(NOT_BEFORE),
                Date.from(NOT_AFTER),
                original.getSubject(),
                original.getSubjectPublicKeyInfo());
        for (ASN1ObjectIdentifier type : original.getExtensions().getExtensionOIDs()) {
            builder.copyAndAddExtension(type, original.getExtension(type).isCritical(), original);
        }
        return builder.build(signer);
    }

    private static List<Object> read(Path file) throws IOException {
        List<Object> objects = new ArrayList<>();
        try (Reader text = Files.newBufferedReader(file);
                PEMParser pem = new PEMParser(text)) {
            for (Object next = pem.readObject(); next != null; next = pem.readObject()) {
                objects.add(next);
            }
        }
        return objects;
    }
}
