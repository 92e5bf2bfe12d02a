package io.dbfs.common.security;

import com.google.protobuf.ByteString;
import io.dbfs.proto.RecertifyRequest;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;

/**
 * Proves possession of a certificate's private key without TLS, which rejects expired certificates. A proof contains no nonce:
 * replaying it yields only another certificate for the same key.
 */
public final class KeyProof {
    private static final String ALGORITHM = "SHA256withECDSA";

    /** Keeps the signature from being valid in any other protocol. */
    private static final byte[] PURPOSE = "DBFS recertify\0".getBytes(StandardCharsets.US_ASCII);

    private KeyProof() {}

    /** Returns the request with which the holder of these credentials asks for a usable certificate. */
    public static RecertifyRequest of(Credentials credentials) {
        try {
            byte[] certificate = credentials.certificate().getEncoded();
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initSign(credentials.key());
            signature.update(PURPOSE);
            signature.update(certificate);
            return RecertifyRequest.newBuilder()
                    .setCertificate(ByteString.copyFrom(certificate))
                    .setSignature(ByteString.copyFrom(signature.sign()))
                    .build();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the private key cannot sign", e);
        }
    }

    /** Whether a request was signed with this key. */
    public static boolean isSignedBy(RecertifyRequest request, PublicKey key) {
        try {
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initVerify(key);
            signature.update(PURPOSE);
            signature.update(request.getCertificate().asReadOnlyByteBuffer());
            return signature.verify(request.getSignature().toByteArray());
        } catch (InvalidKeyException | SignatureException malformed) {
            return false;
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JRE has ECDSA", e);
        }
    }
}
