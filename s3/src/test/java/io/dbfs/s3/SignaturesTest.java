package io.dbfs.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.hash.Hashing;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Role;
import io.dbfs.proto.GetS3SecretRequest;
import io.dbfs.proto.ListUsersRequest;
import io.dbfs.proto.RevokeS3KeyRequest;
import io.dbfs.proto.S3KeyInfo;
import io.dbfs.proto.UsersGrpc;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.checksums.DefaultChecksumAlgorithm;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.services.s3.S3Client;

final class SignaturesTest extends BucketFixture {
    private URI url(String key) {
        return URI.create(system.http + "/" + bucket + "/" + key);
    }

    private RawRequest signed(SdkHttpMethod method, String key, String body) throws IOException {
        return RawRequest.signed(method, url(key), body, request -> {});
    }

    private RawRequest presigned(SdkHttpMethod method, String body, Instant time) throws IOException {
        return RawRequest.signed(
                        method,
                        url("k"),
                        body,
                        request -> request.putProperty(
                                        AwsV4HttpSigner.AUTH_LOCATION, AwsV4HttpSigner.AuthLocation.QUERY_STRING)
                                .putProperty(AwsV4HttpSigner.EXPIRATION_DURATION, Duration.ofHours(1))
                                .putProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, false)
                                .request(SdkHttpRequest.builder()
                                        .method(method)
                                        .uri(url("k"))
                                        .protocol("https")
                                        .build())
                                .putProperty(AwsV4HttpSigner.SIGNING_CLOCK, Clock.fixed(time, ZoneOffset.UTC)))
                .withHeader("Content-Length", Integer.toString(body.length()));
    }

    @Test
    void aChangedOrIncompleteBodyStoresNothing() throws IOException {
        RawRequest hashed = signed(SdkHttpMethod.PUT, "d/k", "signed text");
        assertEquals("XAmzContentSHA256Mismatch", hashed.withBody("forged text").send());
        assertEquals("IncompleteBody", hashed.withBody("signed").send());

        RawRequest chunked = RawRequest.signed(
                SdkHttpMethod.PUT,
                url("d/k"),
                "signed text",
                request -> request.putProperty(AwsV4HttpSigner.CHUNK_ENCODING_ENABLED, true)
                        .putProperty(AwsV4HttpSigner.CHECKSUM_ALGORITHM, DefaultChecksumAlgorithm.CRC32));
        assertEquals(
                "SignatureDoesNotMatch",
                chunked.withBody(chunked.body().replace("signed text", "forged text"))
                        .send());
        assertEquals(
                "SignatureDoesNotMatch",
                chunked.withBody(chunked.body().replaceAll("crc32:.{8}", "crc32:AAAAAA=="))
                        .send());
        assertEquals(
                "IncompleteBody",
                chunked.withBody(chunked.body().substring(0, chunked.body().indexOf("0;chunk-signature")))
                        .send());
        String trailer = chunked.body().substring(chunked.body().indexOf("x-amz-checksum-crc32:"));
        assertEquals(
                "InvalidRequest",
                chunked.withBody(chunked.body().replace(trailer, " ".repeat(trailer.length())))
                        .send());
        assertEquals(List.of(), tree());
        assertEquals("", chunked.send());
        assertEquals("signed text", get("d/k"));
    }

    @Test
    void requestsWithoutAValidSignatureAreRefusedAndAudited() throws IOException {
        put("k", "text");
        S3Client forger = system.client(system.http, AwsBasicCredentials.create(system.aliceKey.accessKeyId(), "wrong"))
                .build();
        assertError(
                "SignatureDoesNotMatch",
                () -> forger.getObjectAsBytes(request -> request.bucket(bucket).key("k")));
        assertEquals("AccessDenied", RawRequest.to("GET", url("k"), "").send());
        RawRequest valid = signed(SdkHttpMethod.GET, "k", "");
        assertEquals("text", valid.send());
        assertEquals("SignatureDoesNotMatch", new RawRequest("DELETE", valid.target(), valid.headers(), "").send());
        assertEquals(
                "AuthorizationHeaderMalformed",
                valid.withHeader("Authorization", "AWS4-HMAC-SHA256 nonsense").send());
        assertEquals(
                "RequestTimeTooSkewed",
                RawRequest.signed(
                                SdkHttpMethod.GET,
                                url("k"),
                                "",
                                request -> request.putProperty(
                                        AwsV4HttpSigner.SIGNING_CLOCK,
                                        Clock.offset(Clock.systemUTC(), Duration.ofHours(-1))))
                        .send());
        Await.until("the audit log has the bucket and the refusal", () -> {
            String log = assertDoesNotThrow(() -> Files.readString(system.directory.resolve("audit.log")));
            return log.contains(bucket + "\",\"outcome\":\"SignatureDoesNotMatch")
                    && log.contains("\"S3 CreateBucket\",\"by\":\"client/alice\"");
        });
        assertTrue(system.metric("dbfs_s3_request_errors_total") > 0);
    }

    @Test
    void aPresignedUrlAllowsOneRequestUntilItExpires() throws IOException {
        RawRequest upload = presigned(SdkHttpMethod.PUT, "text", Instant.now().minus(Duration.ofMinutes(30)));
        assertEquals(
                "AccessDenied",
                upload.withHeader("x-amz-copy-source", bucket + "/other").send());
        assertEquals("", upload.send());
        assertEquals("text", presigned(SdkHttpMethod.GET, "", Instant.now()).send());
        assertEquals(
                "AccessDenied",
                presigned(SdkHttpMethod.GET, "", Instant.now().minus(Duration.ofHours(2)))
                        .send());
    }

    @Test
    void urlsOfSignatureVersion2AreAccepted() throws IOException {
        put("k", "text");
        long soon = Instant.now().plus(Duration.ofHours(1)).getEpochSecond();
        assertEquals("text", RawRequest.to("GET", version2("GET", soon, ""), "").send());
        assertEquals(
                "AccessDenied", RawRequest.to("GET", version2("GET", 1, ""), "").send());
        assertEquals(
                "SignatureDoesNotMatch",
                RawRequest.to("GET", version2("GET", soon, "&tagging"), "").send());
        assertEquals(
                "SignatureDoesNotMatch",
                RawRequest.to("PUT", version2("PUT", soon, "&x-amz-copy-source=b/k"), "")
                        .send());
    }

    private URI version2(String method, long expires, String unsigned) {
        byte[] signature = Hashing.hmacSha1(system.aliceKey.secretAccessKey().getBytes(UTF_8))
                .hashString(method + "\n\n\n" + expires + "\n/" + bucket + "/k", UTF_8)
                .asBytes();
        return url("k?AWSAccessKeyId=" + system.aliceKey.accessKeyId() + "&Expires=" + expires + "&Signature="
                + URLEncoder.encode(Base64.getEncoder().encodeToString(signature), UTF_8) + unsigned);
    }

    @Test
    void theHostCanNameTheBucket() throws IOException {
        put("d/k", "text");
        assertEquals(
                "text",
                RawRequest.signed(
                                SdkHttpMethod.GET,
                                URI.create("http://" + bucket + "." + S3System.DOMAIN + "/d/k"),
                                "",
                                request -> {})
                        .send());
    }

    @Test
    void keysThatAreNotPathsAreRefused() throws IOException {
        for (String key : List.of("../outside", "a/../b", "a/./b", "a//b", "/a")) {
            assertEquals(
                    "InvalidArgument", signed(SdkHttpMethod.PUT, key, "text").send(), key);
        }
        assertEquals("InvalidURI", RawRequest.to("GET", url("%ff"), "").send());
        assertEquals("InvalidRequest", RawRequest.to("GET", url("../../.."), "").send());
        assertEquals(List.of(), tree());
    }

    @Test
    void documentsWithEntitiesOrBeyondTheLimitsAreRefused() throws IOException {
        put("k", "text");
        for (String document : List.of(
                "<!DOCTYPE Delete [<!ENTITY e \"k\">]><Delete><Object><Key>&e;</Key></Object></Delete>",
                "<Delete><Object><Key>k&e;</Key></Object></Delete>",
                "<Delete>" + "<a>".repeat(1000),
                "<Delete><Object><Key>k</Key></Object><Object/></Delete>",
                "<Other/>",
                "")) {
            assertEquals(
                    "MalformedXML",
                    signed(SdkHttpMethod.POST, "?delete", document).send(),
                    document);
        }
        assertEquals(
                "MaxMessageLengthExceeded",
                signed(SdkHttpMethod.POST, "?delete", " ".repeat(3 * MIB + 1)).send());
        assertEquals(List.of("k"), tree());
    }

    @Test
    void aRevokedKeyIsRefusedAndSecretsAreNeverListed() throws IOException {
        AwsBasicCredentials key = system.addUser("carol", 3000);
        S3KeyInfo listed = system
                .admin
                .call(UsersGrpc.getListUsersMethod(), ListUsersRequest.getDefaultInstance())
                .getUsersList()
                .stream()
                .filter(user -> user.getName().equals("carol"))
                .findFirst()
                .orElseThrow()
                .getS3Keys(0);
        assertEquals(
                S3KeyInfo.newBuilder()
                        .setId(key.accessKeyId())
                        .setCreated(listed.getCreated())
                        .build(),
                listed);
        GetS3SecretRequest secret = GetS3SecretRequest.newBuilder()
                .setName("carol")
                .setId(key.accessKeyId())
                .build();
        assertThrows(FsException.class, () -> system.admin.call(UsersGrpc.getGetS3SecretMethod(), secret));

        S3Client carol = system.client(system.http, key).build();
        assertEquals("3000", carol.listBuckets().owner().id());
        system.admin.call(
                UsersGrpc.getRevokeS3KeyMethod(),
                RevokeS3KeyRequest.newBuilder()
                        .setName("carol")
                        .setId(key.accessKeyId())
                        .build());
        // An unknown key makes the endpoint read the users again, which it otherwise does after five seconds.
        assertError(
                "InvalidAccessKeyId",
                system.client(system.http, AwsBasicCredentials.create("unknown", "secret"))
                        .build()::listBuckets);
        assertError("InvalidAccessKeyId", carol::listBuckets);
    }

    @Test
    void anEndpointsCertificateIsRenewedAndCannotPassForAMember() throws IOException, CertificateParsingException {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
        GroupCalls supernode = system.supernodeAs(Role.GATEWAY);
        EndpointCertificate certificate =
                new EndpointCertificate(supernode, List.of("s3.test", "dbfs", "::1"), now::get);
        X509Certificate first = certificate.get().certificate();
        assertEquals(
                List.of("s3.test", "*.s3.test", "dbfs", "0:0:0:0:0:0:0:1"),
                first.getSubjectAlternativeNames().stream()
                        .map(name -> name.get(1))
                        .toList());
        assertEquals(first, certificate.get().certificate());
        now.set(Instant.now().plus(Duration.ofDays(2)));
        assertNotEquals(first, certificate.get().certificate());
        assertEquals(
                Errno.EINVAL,
                assertThrows(
                                FsException.class,
                                new EndpointCertificate(supernode, List.of("gateway.dbfs"), now::get)::get)
                        .errno());
    }
}
