package io.dbfs.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.dbfs.common.Attributes;
import io.dbfs.services.file.Destination;
import io.dbfs.services.file.FileStore;
import io.dbfs.services.file.Listing;
import io.dbfs.services.file.Messages;
import io.dbfs.services.file.Upload;
import io.dbfs.services.file.Uploads;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.ServiceUser;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import software.amazon.awssdk.core.sync.RequestBody;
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
        return files.stat(ServiceUser.ROOT, path(key), false).attributes();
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

    static void assertError(String code, Executable call) {
        S3Exception failure = assertThrows(S3Exception.class, call);
        assertEquals(code, failure.awsErrorDetails().errorCode(), failure::toString);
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
