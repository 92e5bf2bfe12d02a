package io.dbfs.supernode.authority;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.SecretBox;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.CertifyS3EndpointRequest;
import io.dbfs.proto.ChangeS3KeysCommand;
import io.dbfs.proto.CreateS3KeyReply;
import io.dbfs.proto.S3KeyInfo;
import io.dbfs.proto.SecurityCommand;
import io.dbfs.proto.SecurityOutcome;
import java.nio.charset.StandardCharsets;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Creates and revokes S3 keys, and serves S3 endpoints. A hash cannot verify a signature, so unlike tokens the secrets are stored
 * encrypted, as the CA's key is. Thread-safe. Invalid requests throw EINVAL.
 */
final class S3Requests {
    private static final int ID_BYTES = 8;
    /** In Base64, these are the 40 characters that some clients expect. */
    private static final int SECRET_BYTES = 30;

    private static final int NAMES_MAX = 32;
    /** An endpoint's certificate cannot be revoked, so it expires soon after its gateway has lost the right to renew it. */
    private static final Duration ENDPOINT_LIFETIME = Duration.ofDays(7);

    private final SystemAuthority authority;
    private final AuthorityKeys keys;

    S3Requests(SystemAuthority authority, AuthorityKeys keys) {
        this.authority = authority;
        this.keys = keys;
    }

    /** Creates a key; ENOENT, EUSERS. */
    CompletableFuture<CreateS3KeyReply> createKey(String user) {
        RequestChecks.requireName(user);
        String id = "DBFS" + HexFormat.of().withUpperCase().formatHex(SecretBox.random(ID_BYTES));
        // With only letters and digits, a secret can be pasted into any command line or URL.
        String secret = Base64.getUrlEncoder()
                .encodeToString(SecretBox.random(SECRET_BYTES))
                .replace('-', 'A')
                .replace('_', 'B');
        S3KeyInfo info =
                S3KeyInfo.newBuilder().setId(id).setCreated(authority.now()).build();
        ByteString sealed = keys.sealSecret(secret.getBytes(StandardCharsets.US_ASCII), purpose(user, id));
        return change(ChangeS3KeysCommand.newBuilder()
                        .setName(user)
                        .setAdd(info.toBuilder().setSealedSecret(sealed)))
                .thenApply(added -> CreateS3KeyReply.newBuilder()
                        .setInfo(info)
                        .setSecret(secret)
                        .build());
    }

    /** Revokes a key; ENOENT. */
    CompletableFuture<SecurityOutcome> revokeKey(String user, String id) {
        RequestChecks.requireName(user);
        RequestChecks.require(id.matches("DBFS[0-9A-F]{16}"), "S3 key: " + id, "an access key ID, as listed");
        return change(ChangeS3KeysCommand.newBuilder().setName(user).setRemove(id));
    }

    private CompletableFuture<SecurityOutcome> change(ChangeS3KeysCommand.Builder command) {
        if (authority.featureLevel() < FeatureLevel.RELEASE_0_3) {
            throw new FsException(Errno.EOPNOTSUPP, "S3 keys require a finalized upgrade: dbfs upgrade finalize");
        }
        return authority.apply(SecurityCommand.newBuilder().setChangeS3Keys(command));
    }

    /** Decrypts the secret of a key; ENOENT. */
    CompletableFuture<String> secret(String user, String id) {
        RequestChecks.requireName(user);
        return authority.read(security -> security.user(user).stream()
                .flatMap(found -> found.getS3KeysList().stream())
                .filter(key -> key.getId().equals(id))
                .findFirst()
                .flatMap(key -> keys.openSecret(key.getSealedSecret(), purpose(user, id)))
                .map(secret -> new String(secret, StandardCharsets.US_ASCII))
                .orElseThrow(() -> new FsException(
                        Errno.ENOENT, "the S3 key was revoked, or encrypted with a group key that is lost")));
    }

    private static ByteString purpose(String user, String id) {
        return ByteString.copyFromUtf8("S3 key " + id + " of " + user);
    }

    /** Issues the certificate of an endpoint, and completes with its chain. */
    CompletableFuture<List<ByteString>> certify(CertifyS3EndpointRequest request) {
        List<String> names = request.getNamesList();
        RequestChecks.require(
                !names.isEmpty() && names.size() <= NAMES_MAX, names.size() + " names", "1 to " + NAMES_MAX);
        PublicKey holder = Der.publicKey(request.getPublicKey());
        return authority.authorities().thenApply(authorities -> {
            X509Certificate issued = keys.open(authorities.getAuthorities(0))
                    .issueForHosts(holder, names, Instant.ofEpochSecond(authority.now()), ENDPOINT_LIFETIME);
            List<ByteString> chain = new ArrayList<>(List.of(ByteString.copyFrom(Der.encode(issued))));
            chain.addAll(SystemAuthority.path(authorities));
            return chain;
        });
    }
}
