package io.dbfs.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.names.state.QuotaTable;
import io.dbfs.proto.ClassParts;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.SetStorageClassRequest;
import io.dbfs.proto.StorageClass;
import io.dbfs.services.file.Destination;
import io.dbfs.services.file.FileStore;
import io.dbfs.services.file.Listing;
import io.dbfs.services.file.Messages;
import io.dbfs.services.file.Upload;
import io.dbfs.services.file.Uploads;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.FinalLink;
import io.dbfs.services.path.ServiceUser;
import io.dbfs.supernode.TestQuotas;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;

/** Gives each test a bucket of Alice's, and the operations of a mount on it. */
@Timeout(120)
abstract class BucketFixture {
    static final int MIB = 1 << 20;

    private static final AtomicInteger BUCKETS = new AtomicInteger();

    final S3System system;
    final S3Client s3;
    final FileStore files;
    final String bucket = "bucket-" + BUCKETS.incrementAndGet();

    BucketFixture() {
        this(S3System.shared());
    }

    BucketFixture(S3System system) {
        this.system = system;
        s3 = system.alice;
        files = system.mount.store();
    }

    @BeforeEach
    void createBucket() {
        s3.createBucket(request -> request.bucket(bucket));
    }

    @CanIgnoreReturnValue
    PutObjectResponse put(String key, String text) {
        return s3.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromBytes(text.getBytes(UTF_8)));
    }

    String get(String key) {
        return s3.getObjectAsBytes(request -> request.bucket(bucket).key(key)).asUtf8String();
    }

    @CanIgnoreReturnValue
    HeadObjectResponse head(String key) {
        return s3.headObject(request -> request.bucket(bucket).key(key));
    }

    void delete(String key) {
        s3.deleteObject(request -> request.bucket(bucket).key(key));
    }

    List<String> keys(String prefix) {
        return s3.listObjectsV2Paginator(request -> request.bucket(bucket).prefix(prefix)).contents().stream()
                .map(S3Object::key)
                .toList();
    }

    FilePath path(String key) {
        return FilePath.parse(ByteString.copyFromUtf8("/" + bucket + "/" + key));
    }

    Attributes stat(String key) {
        return files.stat(ServiceUser.ROOT, path(key), FinalLink.NO_FOLLOW).attributes();
    }

    String access(String key) {
        Attributes file = stat(key);
        return "%o %d:%d".formatted(file.mode(), file.uid(), file.gid());
    }

    /** All paths below the bucket, as a mount sees them. */
    List<String> tree() {
        return new Listing(files, ServiceUser.ROOT, path(""), true)
                .next().stream()
                        .map(entry -> entry.path().toBytes().toStringUtf8().substring(bucket.length() + 2))
                        .sorted()
                        .toList();
    }

    Destination destination(String key) {
        return Messages.of(io.dbfs.files.Destination.newBuilder()
                .setPath(path(key).toBytes())
                .setMakeDirectories(true)
                .build());
    }

    void writeFile(String key, String text) {
        try (Upload upload = new Uploads(files).begin(S3System.ALICE, destination(key))) {
            upload.write(ByteString.copyFromUtf8(text));
            upload.complete();
        }
    }

    void chmod(String key, int mode) {
        files.setMode(ServiceUser.ROOT, path(key), mode);
    }

    void chgrp(String key, int gid) {
        system.mount
                .fileSystem()
                .setAttributes(Caller.ROOT, stat(key).inode(), Optional.empty(), AttributeChange.NONE.withGid(gid));
    }

    void setXattr(String key, String name, byte[] value) {
        system.mount
                .fileSystem()
                .setXattr(
                        Caller.ROOT,
                        stat(key).inode(),
                        name.getBytes(UTF_8),
                        value,
                        FileSystem.XattrMode.CREATE_OR_REPLACE);
    }

    /** Sets the "access" or "default" ACL, with all permissions for the owner and these for Bob and for everyone else. */
    void setAcl(String key, String kind, int bob, int others) {
        setAcl(key, kind, bob, others, others);
    }

    void setAcl(String key, String kind, int bob, int group, int others) {
        ByteBuffer acl = ByteBuffer.allocate(44).order(ByteOrder.LITTLE_ENDIAN).putInt(2);
        for (int[] entry :
                new int[][] {{0x01, 7, -1}, {0x02, bob, 2000}, {0x04, group, -1}, {0x10, 7, -1}, {0x20, others, -1}}) {
            acl.putShort((short) entry[0]).putShort((short) entry[1]).putInt(entry[2]);
        }
        setXattr(key, "system.posix_acl_" + kind, acl.array());
    }

    void setReplicas(String key, int replicas) {
        setStorageClass(key, StorageClass.newBuilder().setReplicas(replicas).build());
    }

    void setStorageClass(String key, StorageClass storage) {
        system.admin.call(
                NamesGrpc.getSetStorageClassMethod(),
                SetStorageClassRequest.newBuilder()
                        .addInodes(stat(key).inode().value())
                        .setStorageClass(storage)
                        .setParts(ClassParts.PARTS_ALL)
                        .build());
    }

    void setQuota(String key, long bytes) {
        setQuota(key, bytes, 0);
    }

    void setQuota(String key, long bytes, long inodes) {
        TestQuotas.set(system.admin, QuotaTable.directory(stat(key).inode().value()), bytes, inodes);
    }

    void setGroupQuota(int gid, long bytes, long inodes) {
        TestQuotas.set(system.admin, QuotaTable.group(gid), bytes, inodes);
    }

    void assertQuotaRefuses(int bytes) {
        assertError(
                "QuotaExceeded",
                () -> s3.putObject(
                        request -> request.bucket(bucket).key("more"), RequestBody.fromBytes(random(bytes))));
    }

    void copy(String from, String to) {
        s3.copyObject(request -> request.sourceBucket(bucket)
                .sourceKey(from)
                .destinationBucket(bucket)
                .destinationKey(to));
    }

    /** Signs a request for a key and query, with headers as alternating names and values. */
    RawRequest raw(SdkHttpMethod method, String target, String body, String... headers) throws IOException {
        URI url = URI.create(system.http + "/" + bucket + "/" + target);
        SdkHttpRequest.Builder request = SdkHttpRequest.builder()
                .method(method)
                .uri(url)
                .putHeader("Content-Length", Integer.toString(body.length()));
        for (int at = 0; at < headers.length; at += 2) {
            request.putHeader(headers[at], headers[at + 1]);
        }
        return RawRequest.signed(method, url, body, options -> options.request(request.build()));
    }

    /** Returns the message. */
    @CanIgnoreReturnValue
    static String assertError(String code, Executable call) {
        S3Exception failure = assertThrows(S3Exception.class, call);
        assertEquals(code, failure.awsErrorDetails().errorCode(), failure::toString);
        return failure.awsErrorDetails().errorMessage();
    }

    static byte[] random(int count) {
        byte[] bytes = new byte[count];
        new SplittableRandom(count).nextBytes(bytes);
        return bytes;
    }

    static byte[] md5(byte[] bytes) {
        return Md5Utils.computeMD5Hash(bytes);
    }

    static String etagOf(byte[] bytes) {
        return '"' + HexFormat.of().formatHex(md5(bytes)) + '"';
    }
}
