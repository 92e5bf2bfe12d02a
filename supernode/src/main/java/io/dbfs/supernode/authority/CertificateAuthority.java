package io.dbfs.supernode.authority;

import com.google.common.collect.Comparators;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecretBox;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x500.style.IETFUtils;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * The key and self-signed certificate of a certificate authority (CA), which certifies the members of a system. Keys
 * use P-256, and signatures use ECDSA with SHA-256. Immutable.
 */
public final class CertificateAuthority {
    /** The lifetime of issued certificates. They should be renewed after two thirds of it. */
    public static final Duration LIFETIME = Duration.ofDays(90);

    private static final Duration OWN_LIFETIME = Duration.ofDays(3650);
    /** Certificates are backdated by this much to tolerate clock skew. */
    private static final Duration BACKDATED = Duration.ofDays(1);

    /** RFC 5280, 4.1.2.5. */
    private static final Instant NO_EXPIRY = Instant.parse("9999-12-31T23:59:59Z");

    private static final String SIGNATURE = "SHA256withECDSA";
    private static final int RANDOM_SERIAL_BYTES = 16;

    /**
     * The host name in every gateway's certificate. The TLS libraries of other languages verify host names, so clients
     * configure them to expect this one.
     */
    private static final String GATEWAY_NAME = "gateway.dbfs";

    private final X509Certificate certificate;
    private final PrivateKey key;

    CertificateAuthority(X509Certificate certificate, PrivateKey key) {
        this.certificate = certificate;
        this.key = key;
    }

    /**
     * Makes a new authority.
     *
     * @param system id of its system: 1 to 63 letters, digits and '-'
     */
    public static CertificateAuthority create(String system, Instant now) {
        return create(system, now.minus(BACKDATED), now.plus(OWN_LIFETIME));
    }

    /** Creates the next authority. Its validity period includes this one's, so that it is usable even if the clock is wrong. */
    CertificateAuthority successor(Instant now) {
        return create(
                system(),
                Comparators.min(now.minus(BACKDATED), certificate.getNotBefore().toInstant()),
                Comparators.max(
                        now.plus(OWN_LIFETIME), certificate.getNotAfter().toInstant()));
    }

    /** Whether an authority should be replaced. Clients that keep a copy of its certificate then have five years to update it. */
    static boolean isDueForRotation(X509Certificate authority, Instant now) {
        return !Certificates.isValidAt(authority, now)
                || !Certificates.isValidAt(authority, now.plus(OWN_LIFETIME.dividedBy(2)));
    }

    private static CertificateAuthority create(String system, Instant begins, Instant expires) {
        KeyPair keys = Certificates.newKeys();
        // The name has a part of the key's hash, so that the authorities of a system have different ones.
        X500Name name = new X500NameBuilder(BCStyle.INSTANCE)
                .addRDN(BCStyle.O, system)
                .addRDN(
                        BCStyle.CN,
                        "authority " + JoinToken.hashOf(keys.getPublic()).substring(0, 16))
                .build();
        Subject self = new Subject(name, keys.getPublic(), BigInteger.ONE, begins, expires);
        return new CertificateAuthority(
                sign(name, keys.getPublic(), keys.getPrivate(), self, authorityUsage()), keys.getPrivate());
    }

    /** Returns the self-signed certificate that members trust. */
    public X509Certificate certificate() {
        return certificate;
    }

    PrivateKey key() {
        return key;
    }

    /** Id of its system. */
    public String system() {
        RDN[] organizations = nameOf(certificate).getRDNs(BCStyle.O);
        return organizations.length == 0
                ? ""
                : IETFUtils.valueToString(organizations[0].getFirst().getValue());
    }

    /**
     * Certifies the holder of a key, for {@link #LIFETIME}: as a client and as a server.
     *
     * @param serial unique among the system's certificates, at least 1
     */
    public X509Certificate issue(PublicKey holder, PeerIdentity identity, long serial, Instant now) {
        return issue(holder, identity, BigInteger.valueOf(serial), now, LIFETIME);
    }

    X509Certificate issue(PublicKey holder, PeerIdentity identity, BigInteger serial, Instant now, Duration lifetime) {
        X500Name name = new X500NameBuilder(BCStyle.INSTANCE)
                .addRDN(BCStyle.O, identity.system())
                .addRDN(BCStyle.OU, identity.role().text())
                .addRDN(BCStyle.CN, identity.name())
                .build();
        Subject subject = new Subject(name, holder, serial, now.minus(BACKDATED), now.plus(lifetime));
        return sign(nameOf(certificate), certificate.getPublicKey(), key, subject, usage(identity));
    }

    /**
     * Certifies a TLS server for clients that compare host names. The certificate has no identity, so no member accepts it.
     *
     * @param hosts IP addresses, and host names, each of which also covers the names directly below it
     */
    X509Certificate issueForHosts(PublicKey holder, List<String> hosts, Instant now, Duration lifetime) {
        GeneralName[] names =
                hosts.stream().flatMap(CertificateAuthority::namesOf).toArray(GeneralName[]::new);
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        add(extensions, Extension.basicConstraints, Criticality.CRITICAL, new BasicConstraints(false));
        add(extensions, Extension.keyUsage, Criticality.CRITICAL, new KeyUsage(KeyUsage.digitalSignature));
        add(
                extensions,
                Extension.extendedKeyUsage,
                Criticality.NON_CRITICAL,
                new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        add(extensions, Extension.subjectAlternativeName, Criticality.NON_CRITICAL, new GeneralNames(names));
        X500Name name = new X500NameBuilder(BCStyle.INSTANCE)
                .addRDN(BCStyle.O, system())
                .addRDN(BCStyle.CN, "S3 endpoint")
                .build();
        // A random number of this length cannot collide with the consecutive ones of members.
        BigInteger serial = new BigInteger(1, SecretBox.random(RANDOM_SERIAL_BYTES));
        Subject subject = new Subject(name, holder, serial, now.minus(BACKDATED), now.plus(lifetime));
        return sign(nameOf(certificate), certificate.getPublicKey(), key, subject, extensions);
    }

    private static Stream<GeneralName> namesOf(String host) {
        if (IPAddress.isValid(host)) {
            return Stream.of(new GeneralName(GeneralName.iPAddress, host));
        }
        // A certificate for GATEWAY_NAME would pass for a gateway, and could not be revoked.
        RequestChecks.require(
                host.matches("[a-z0-9][a-z0-9._-]{0,250}") && !host.equals(GATEWAY_NAME) && !host.endsWith("."),
                "name: " + host,
                "an IP address, or a host name in lower case other than " + GATEWAY_NAME);
        GeneralName exact = new GeneralName(GeneralName.dNSName, host);
        return GATEWAY_NAME.endsWith("." + host)
                ? Stream.of(exact)
                : Stream.of(exact, new GeneralName(GeneralName.dNSName, "*." + host));
    }

    /**
     * Cross-signs another CA of the system for members that only trust this one, however long they have been offline.
     */
    X509Certificate certify(CertificateAuthority successor) {
        X509Certificate other = successor.certificate;
        Subject subject = new Subject(
                nameOf(other),
                other.getPublicKey(),
                BigInteger.TWO,
                other.getNotBefore().toInstant(),
                NO_EXPIRY);
        return sign(nameOf(certificate), certificate.getPublicKey(), key, subject, authorityUsage());
    }

    private static X500Name nameOf(X509Certificate certificate) {
        try {
            return new JcaX509CertificateHolder(certificate).getSubject();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a certificate that cannot be encoded", e);
        }
    }

    private static ExtensionsGenerator usage(PeerIdentity identity) {
        List<GeneralName> names = new ArrayList<>();
        names.add(new GeneralName(
                GeneralName.uniformResourceIdentifier, identity.uri().toString()));
        if (identity.role() == Role.GATEWAY || identity.role() == Role.NODE) {
            names.add(new GeneralName(GeneralName.dNSName, GATEWAY_NAME));
        }
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        add(extensions, Extension.basicConstraints, Criticality.CRITICAL, new BasicConstraints(false));
        add(extensions, Extension.keyUsage, Criticality.CRITICAL, new KeyUsage(KeyUsage.digitalSignature));
        add(extensions, Extension.extendedKeyUsage, Criticality.NON_CRITICAL, new ExtendedKeyUsage(new KeyPurposeId[] {
            KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
        }));
        add(
                extensions,
                Extension.subjectAlternativeName,
                Criticality.NON_CRITICAL,
                new GeneralNames(names.toArray(GeneralName[]::new)));
        return extensions;
    }

    private static ExtensionsGenerator authorityUsage() {
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        add(extensions, Extension.basicConstraints, Criticality.CRITICAL, new BasicConstraints(true));
        add(
                extensions,
                Extension.keyUsage,
                Criticality.CRITICAL,
                new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        return extensions;
    }

    private static void add(
            ExtensionsGenerator extensions, ASN1ObjectIdentifier type, Criticality criticality, ASN1Encodable value) {
        try {
            extensions.addExtension(type, criticality == Criticality.CRITICAL, value);
        } catch (IOException e) {
            throw new IllegalStateException("an extension that cannot be encoded", e);
        }
    }

    private record Subject(X500Name name, PublicKey key, BigInteger serial, Instant begins, Instant expires) {}

    private static X509Certificate sign(
            X500Name issuer, PublicKey issuerKey, PrivateKey signer, Subject subject, ExtensionsGenerator extensions) {
        try {
            JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    issuer,
                    subject.serial,
                    Date.from(subject.begins),
                    Date.from(subject.expires),
                    subject.name,
                    subject.key);
            JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
            add(
                    extensions,
                    Extension.subjectKeyIdentifier,
                    Criticality.NON_CRITICAL,
                    identifiers.createSubjectKeyIdentifier(subject.key));
            add(
                    extensions,
                    Extension.authorityKeyIdentifier,
                    Criticality.NON_CRITICAL,
                    identifiers.createAuthorityKeyIdentifier(issuerKey));
            for (ASN1ObjectIdentifier type : extensions.generate().getExtensionOIDs()) {
                builder.addExtension(extensions.generate().getExtension(type));
            }
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder(SIGNATURE).build(signer)));
        } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
            throw new IllegalStateException("a certificate that cannot be signed", e);
        }
    }

    /** A verifier must reject a certificate that has an unknown critical extension. */
    private enum Criticality {
        CRITICAL,
        NON_CRITICAL
    }
}
