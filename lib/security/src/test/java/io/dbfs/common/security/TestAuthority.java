package io.dbfs.common.security;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Issues certificates for tests. */
public final class TestAuthority {
    private static final String SIGNATURE = "SHA256withECDSA";

    private final String system;
    private final KeyPair keys = newKeys();
    private final X509Certificate certificate;
    private final AtomicLong serial = new AtomicLong();

    public TestAuthority(String system) {
        this.system = system;
        certificate = sign(
                keys,
                "CN=authority of " + system,
                Duration.ofDays(3650),
                Extension.basicConstraints,
                new BasicConstraints(true));
    }

    /** Valid credentials of this role. */
    public Credentials issue(Role role, String name) {
        return issue(role, name, Duration.ofDays(90));
    }

    /** Credentials that end then; negative: they have expired. */
    public Credentials issue(Role role, String name, Duration validity) {
        KeyPair own = newKeys();
        GeneralNames names = new GeneralNames(new GeneralName(
                GeneralName.uniformResourceIdentifier,
                new PeerIdentity(system, role, name).uri().toString()));
        X509Certificate leaf = sign(own, "CN=" + name, validity, Extension.subjectAlternativeName, names);
        return new Credentials(own.getPrivate(), List.of(leaf, certificate), List.of(certificate), Set.of(), false);
    }

    private X509Certificate sign(
            KeyPair subject,
            String name,
            Duration validity,
            org.bouncycastle.asn1.ASN1ObjectIdentifier extension,
            org.bouncycastle.asn1.ASN1Encodable value) {
        try {
            Instant now = Instant.now();
            JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    new X500Principal("CN=authority of " + system),
                    BigInteger.valueOf(serial == null ? 1 : 2 + serial.incrementAndGet()),
                    Date.from(now.minus(Duration.ofDays(1000))),
                    Date.from(now.plus(validity)),
                    new X500Principal(name),
                    subject.getPublic());
            builder.addExtension(extension, true, value);
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder(SIGNATURE).build(keys.getPrivate())));
        } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
