package io.dbfs.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.Futures;
import com.google.protobuf.ByteString;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.ObjectAccess;
import io.dbfs.services.file.Download;
import io.dbfs.services.file.Removal;
import io.dbfs.services.path.FinalLink;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.MetadataDirective;
import software.amazon.awssdk.services.s3.model.ObjectCannedACL;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.services.s3.model.StorageClass;
import software.amazon.awssdk.services.s3.model.Tag;

final class ObjectsTest extends BucketFixture {
    @Test
    void anObjectIsAFileWithItsMetadataInExtendedAttributes() {
        byte[] bytes = random(MIB + 17);
        PutObjectResponse stored = s3.putObject(
                request -> request.bucket(bucket)
                        .key("a/b ü+%;?.bin")
                        .contentType("text/plain; charset=utf-8")
                        .cacheControl("no-cache")
                        .metadata(Map.of("colour", "blue  sky"))
                        .tagging("team=a%20b"),
                RequestBody.fromBytes(bytes));
        assertEquals(etagOf(bytes), stored.eTag());
        assertEquals(List.of("a", "a/b ü+%;?.bin"), tree());
        try (Download file = files.download(S3System.ALICE, path("a/b ü+%;?.bin"))) {
            assertArrayEquals(bytes, file.read(0, 2 * MIB).toByteArray());
            Map<String, byte[]> xattrs = system.mount.fileSystem().objects().xattrs(file.inode());
            assertEquals(
                    Set.of(
                            "trusted.dbfs.s3",
                            "user.mime_type",
                            "user.s3.cache-control",
                            "user.s3.meta.colour",
                            "user.tag.team"),
                    xattrs.keySet());
        }
        ResponseBytes<GetObjectResponse> read = system.aliceOverTls.getObjectAsBytes(
                request -> request.bucket(bucket).key("a/b ü+%;?.bin"));
        assertArrayEquals(bytes, read.asByteArray());
        assertEquals(
                List.of(stored.eTag(), "text/plain; charset=utf-8", "no-cache", Map.of("colour", "blue  sky"), 1),
                List.of(
                        read.response().eTag(),
                        read.response().contentType(),
                        read.response().cacheControl(),
                        read.response().metadata(),
                        read.response().tagCount()));
        assertNull(read.response().contentEncoding());
    }

    @Test
    void everyChecksumIsVerifiedAndKeptWithSignedAndUnsignedChunks() {
        byte[] bytes = random(200_001);
        for (S3Client client : List.of(s3, system.aliceOverTls)) {
            for (ChecksumAlgorithm algorithm : List.of(
                    ChecksumAlgorithm.CRC32,
                    ChecksumAlgorithm.CRC32_C,
                    ChecksumAlgorithm.SHA1,
                    ChecksumAlgorithm.SHA256)) {
                client.putObject(
                        request -> request.bucket(bucket).key("k").checksumAlgorithm(algorithm),
                        RequestBody.fromBytes(bytes));
                // The SDK compares the checksum in the reply with the body.
                ResponseBytes<GetObjectResponse> read = client.getObjectAsBytes(
                        request -> request.bucket(bucket).key("k").checksumMode(ChecksumMode.ENABLED));
                assertArrayEquals(bytes, read.asByteArray());
                assertTrue(
                        read.response()
                                .getValueForField("Checksum" + algorithm, String.class)
                                .isPresent(),
                        algorithm::toString);
            }
        }
    }

    @Test
    void aWrongChecksumStoresNothing() {
        put("kept", "old");
        String wrongMd5 = Base64.getEncoder().encodeToString(md5(new byte[1]));
        for (String key : List.of("kept", "new/directory/key")) {
            assertError(
                    "BadDigest",
                    () -> s3.putObject(
                            request -> request.bucket(bucket).key(key).contentMD5(wrongMd5),
                            RequestBody.fromString("new")));
            assertError(
                    "BadDigest",
                    () -> s3.putObject(
                            request -> request.bucket(bucket).key(key).checksumCRC32("AAAAAA=="),
                            RequestBody.fromString("new")));
        }
        assertEquals(List.of("kept"), tree());
        assertEquals("old", get("kept"));
    }

    @Test
    void aFileThatAMountChangesGetsAnEtagThatIsNoMd5() {
        String stored = put("k", "one").eTag();
        files.write(S3System.ALICE, path("k"), 0, ByteString.copyFromUtf8("two"));
        assertEquals("two", get("k"));
        String changed = head("k").eTag();
        assertNotEquals(stored, changed);
        assertTrue(changed.endsWith("-1\""), changed);
        assertEquals(
                changed,
                system.aliceOverTls
                        .listObjectsV2(request -> request.bucket(bucket))
                        .contents()
                        .get(0)
                        .eTag());
        files.append(S3System.ALICE, path("k"), ByteString.copyFromUtf8("!"));
        assertNotEquals(changed, head("k").eTag());
    }

    @Test
    void anEtagThatIsCopiedToAnotherFileIsIgnored() {
        String stored = put("k", "one").eTag();
        writeFile("other", "two");
        byte[] name = "trusted.dbfs.s3".getBytes(UTF_8);
        FileSystem raw = system.mount.fileSystem();
        raw.setXattr(
                Caller.ROOT,
                stat("other").inode(),
                name,
                raw.getXattr(Caller.ROOT, stat("k").inode(), name),
                FileSystem.XattrMode.CREATE);
        assertNotEquals(stored, head("other").eTag());
    }

    @Test
    void readsHonourRangesAndConditions() {
        String etag = put("k", "0123456789").eTag();
        Map.of("bytes=2-4", "234", "bytes=7-", "789", "bytes=-2", "89", "bytes=8-99", "89", "bytes=4-2", "0123456789")
                .forEach((range, text) -> assertEquals(
                        text,
                        s3.getObjectAsBytes(request ->
                                        request.bucket(bucket).key("k").range(range))
                                .asUtf8String(),
                        range));
        assertError(
                "InvalidRange",
                () -> s3.getObjectAsBytes(
                        request -> request.bucket(bucket).key("k").range("bytes=10-")));
        assertError(
                "PreconditionFailed",
                () -> s3.getObjectAsBytes(
                        request -> request.bucket(bucket).key("k").ifMatch("other")));
        assertError(
                "PreconditionFailed",
                () -> s3.getObjectAsBytes(
                        request -> request.bucket(bucket).key("k").ifUnmodifiedSince(Instant.EPOCH)));
        assertEquals(
                304,
                assertThrows(
                                S3Exception.class,
                                () -> s3.getObjectAsBytes(request ->
                                        request.bucket(bucket).key("k").ifNoneMatch(etag)))
                        .statusCode());
        assertEquals(
                "a/b",
                s3.getObjectAsBytes(request ->
                                request.bucket(bucket).key("k").ifMatch(etag).responseContentType("a/b"))
                        .response()
                        .contentType());
        assertError("NoSuchKey", () -> get("k/below"));
        assertEquals(404, assertThrows(S3Exception.class, () -> head("missing")).statusCode());
        put("empty", "");
        assertEquals("", get("empty"));
    }

    @Test
    void exactlyOneOfSeveralConditionalWritesSucceeds() throws Exception {
        assertEquals(1, winners(request -> request.ifNoneMatch("*"), "first"));
        String etag = head("dir/k").eTag();
        assertEquals(1, winners(request -> request.ifMatch(etag), "second"));
        assertError(
                "PreconditionFailed",
                () -> s3.deleteObject(
                        request -> request.bucket(bucket).key("dir/k").ifMatch(etag)));
        assertError(
                "NoSuchKey",
                () -> s3.putObject(request -> request.bucket(bucket).key("none").ifMatch(etag), RequestBody.empty()));
        s3.deleteObject(request ->
                request.bucket(bucket).key("dir/k").ifMatch(head("dir/k").eTag()));
        assertEquals(List.of(), tree());
    }

    /** Writes one key through both endpoints at once. */
    private int winners(UnaryOperator<PutObjectRequest.Builder> condition, String text) throws Exception {
        List<Callable<Integer>> writers = new ArrayList<>();
        for (int writer = 0; writer < 8; writer++) {
            S3Client client = writer % 2 == 0 ? s3 : system.aliceOverTls;
            RequestBody body = RequestBody.fromString(text + writer);
            writers.add(() -> {
                try {
                    client.putObject(
                            request -> condition.apply(request).bucket(bucket).key("dir/k"), body);
                    return 1;
                } catch (S3Exception e) {
                    assertEquals(412, e.statusCode(), e::toString);
                    return 0;
                }
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(writers.size());
        try {
            return threads.invokeAll(writers).stream()
                    .mapToInt(Futures::getUnchecked)
                    .sum();
        } finally {
            threads.shutdown();
        }
    }

    @Test
    void aConditionalChangeFailsIfTheNameLeadsToAnotherInode() {
        put("a", "a");
        put("b", "b");
        ObjectAccess objects = system.mount.fileSystem().objects();
        InodeId directory = stat("").inode();
        InodeId other = stat("a").inode();
        assertEquals(
                Errno.ESTALE,
                assertThrows(
                                FsException.class,
                                () -> objects.replace(
                                        Caller.ROOT, directory, Name.of("a"), directory, Name.of("b"), other))
                        .errno());
        assertEquals(
                Errno.ESTALE,
                assertThrows(
                                FsException.class,
                                () -> objects.replace(
                                        Caller.ROOT, directory, Name.of("a"), directory, Name.of("c"), other))
                        .errno());
        assertEquals(
                Errno.ESTALE,
                assertThrows(FsException.class, () -> objects.unlink(Caller.ROOT, directory, Name.of("b"), other))
                        .errno());
        assertEquals(List.of("a", "b"), tree());
    }

    @Test
    void aCopyKeepsOrReplacesTheMetadata() {
        String etag = s3.putObject(
                        request -> request.bucket(bucket)
                                .key("from +ü")
                                .metadata(Map.of("a", "1"))
                                .tagging("t=1"),
                        RequestBody.fromBytes(random(MIB)))
                .eTag();
        assertEquals(
                etag,
                s3.copyObject(request -> request.sourceBucket(bucket)
                                .sourceKey("from +ü")
                                .destinationBucket(bucket)
                                .destinationKey("d/to")
                                .overrideConfiguration(
                                        call -> call.putHeader("x-amz-object-annotation-directive", "EXCLUDE")))
                        .copyObjectResult()
                        .eTag());
        assertEquals(Map.of("a", "1"), head("d/to").metadata());
        s3.copyObject(request -> request.sourceBucket(bucket)
                .sourceKey("d/to")
                .destinationBucket(bucket)
                .destinationKey("d/to")
                .metadataDirective(MetadataDirective.REPLACE)
                .metadata(Map.of("b", "2"))
                .checksumAlgorithm(ChecksumAlgorithm.SHA256));
        ResponseBytes<GetObjectResponse> read = s3.getObjectAsBytes(
                request -> request.bucket(bucket).key("d/to").checksumMode(ChecksumMode.ENABLED));
        assertArrayEquals(random(MIB), read.asByteArray());
        assertEquals(
                List.of(etag, Map.of("b", "2"), 1),
                List.of(
                        read.response().eTag(),
                        read.response().metadata(),
                        read.response().tagCount()));
        assertNotNull(read.response().checksumSHA256());
        assertError(
                "PreconditionFailed",
                () -> s3.copyObject(request -> request.sourceBucket(bucket)
                        .sourceKey("d/to")
                        .copySourceIfNoneMatch(etag)
                        .destinationBucket(bucket)
                        .destinationKey("x")));
    }

    @Test
    void tagsAreThoseOfTheFile() {
        String etag = put("k", "text").eTag();
        files.setTags(S3System.ALICE, path("k"), Map.of("old", ByteString.copyFromUtf8("1")));
        assertEquals(
                "old",
                s3.getObjectTagging(request -> request.bucket(bucket).key("k"))
                        .tagSet()
                        .get(0)
                        .key());
        s3.putObjectTagging(request -> request.bucket(bucket)
                .key("k")
                .tagging(tags ->
                        tags.tagSet(Tag.builder().key("new").value("<2>").build())));
        assertEquals(
                Map.of("new", ByteString.copyFromUtf8("<2>")),
                files.stat(S3System.ALICE, path("k"), FinalLink.NO_FOLLOW).tags());
        s3.deleteObjectTagging(request -> request.bucket(bucket).key("k"));
        assertEquals(
                List.of(),
                s3.getObjectTagging(request -> request.bucket(bucket).key("k")).tagSet());
        assertEquals(etag, head("k").eTag());
    }

    @Test
    void deletionRemovesTheParentsThatAreNotObjects() {
        writeFile("mounted/file", "text");
        put("mounted/a/b/k", "text");
        put("folder/", "");
        put("folder/k", "text");
        DeleteObjectsResponse result = s3.deleteObjects(request -> request.bucket(bucket)
                .delete(delete ->
                        delete.objects(Stream.of("mounted/a/b/k", "mounted/file", "folder/k", "missing", "a/../b")
                                .map(key -> ObjectIdentifier.builder().key(key).build())
                                .toList())));
        assertEquals(4, result.deleted().size());
        assertEquals("InvalidArgument", result.errors().get(0).code());
        assertEquals(List.of("folder"), tree());
        assertEquals(List.of("folder/"), keys(""));

        put("folder/k", "text");
        delete("folder/");
        assertEquals(List.of("folder/k"), keys("folder"));
        delete("folder/k");

        assertEquals(List.of(), tree());
    }

    @Test
    void aBucketIsDeletedOnlyIfItHasNoObjects() {
        put("a/b/k", "text");
        s3.createBucket(request -> request.bucket(bucket));
        assertError(
                "BucketAlreadyOwnedByYou",
                () -> s3.createBucket(request -> request.bucket(bucket)
                        .createBucketConfiguration(settings -> settings.locationConstraint("eu-west-1"))));
        assertError("BucketAlreadyExists", () -> system.bob.createBucket(request -> request.bucket(bucket)));
        assertError("BucketNotEmpty", () -> s3.deleteBucket(request -> request.bucket(bucket)));
        assertTrue(s3.listBucketsPaginator(request -> request.maxBuckets(3)).buckets().stream()
                .map(Bucket::name)
                .toList()
                .contains(bucket));
        assertEquals("", s3.getBucketLocation(request -> request.bucket(bucket)).locationConstraintAsString());
        new Removal(files).delete(S3System.ALICE, path("a/b/k"), false, () -> false);
        assertEquals(List.of(), keys(""));
        s3.deleteBucket(request -> request.bucket(bucket));
        assertError("NoSuchBucket", () -> get("k"));
    }

    @Test
    void refusalsOfAclsAndVersioningNameTheAlternative() {
        S3Exception acl = assertThrows(
                S3Exception.class,
                () -> s3.putObject(
                        request -> request.bucket(bucket).key("k").acl(ObjectCannedACL.PUBLIC_READ),
                        RequestBody.fromString("new")));
        assertEquals(
                "DBFS does not support x-amz-acl: public-read; use private, or chmod or setfacl on a mount",
                acl.awsErrorDetails().errorMessage());
        S3Exception versioning = assertThrows(
                S3Exception.class,
                () -> s3.putBucketVersioning(
                        request -> request.bucket(bucket).versioningConfiguration(wanted -> wanted.status("Enabled"))));
        assertEquals(
                "DBFS does not support bucket versioning; keep earlier versions with `dbfs snapshot schedule`",
                versioning.awsErrorDetails().errorMessage());
    }

    @Test
    void whatIsNotSupportedIsRefused() {
        put("k", "old");
        List<UnaryOperator<PutObjectRequest.Builder>> options = List.of(
                request -> request.serverSideEncryption(ServerSideEncryption.AWS_KMS),
                request -> request.acl(ObjectCannedACL.PUBLIC_READ),
                request -> request.storageClass(StorageClass.GLACIER),
                request -> request.writeOffsetBytes(3L));
        for (UnaryOperator<PutObjectRequest.Builder> option : options) {
            assertError(
                    "NotImplemented",
                    () -> s3.putObject(
                            request -> option.apply(request).bucket(bucket).key("k"), RequestBody.fromString("new")));
        }
        assertError(
                "NotImplemented",
                () -> s3.putObjectAcl(request -> request.bucket(bucket).key("k").acl(ObjectCannedACL.PUBLIC_READ)));
        assertError(
                "NotImplemented",
                () -> s3.deleteObject(request -> request.bucket(bucket).key("k").versionId("1")));
        assertError("NotImplemented", () -> s3.deleteBucketPolicy(request -> request.bucket(bucket)));

        assertEquals("old", get("k"));
    }
}
