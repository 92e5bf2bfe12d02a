package io.dbfs.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.google.common.collect.Maps;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.client.snapshot.DirectoryWalk;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.ChecksumType;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.GetObjectAttributesResponse;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.ObjectAttributes;
import software.amazon.awssdk.services.s3.model.Part;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;

final class MultipartTest extends BucketFixture {
    private static final byte[] FIRST = random(5 * MIB);
    private static final byte[] LAST = random(1234);
    private static final byte[] WHOLE = Bytes.concat(FIRST, LAST);

    private String begin(String key) {
        return s3.createMultipartUpload(request -> request.bucket(bucket).key(key))
                .uploadId();
    }

    private CompletedPart part(S3Client client, String key, String id, int number, byte[] bytes) {
        UploadPartResponse stored = client.uploadPart(
                request -> request.bucket(bucket).key(key).uploadId(id).partNumber(number),
                RequestBody.fromBytes(bytes));
        return CompletedPart.builder()
                .partNumber(number)
                .eTag(stored.eTag())
                .checksumCRC32(stored.checksumCRC32())
                .build();
    }

    @CanIgnoreReturnValue
    private CompleteMultipartUploadResponse complete(String key, String id, CompletedPart... parts) {
        return s3.completeMultipartUpload(
                request -> request.bucket(bucket).key(key).uploadId(id).multipartUpload(upload -> upload.parts(parts)));
    }

    private CompletedPart copyPart(String from, @Nullable String range, String to, String id) {
        String etag = s3.uploadPartCopy(request -> request.sourceBucket(bucket)
                        .sourceKey(from)
                        .copySourceRange(range)
                        .destinationBucket(bucket)
                        .destinationKey(to)
                        .uploadId(id)
                        .partNumber(1))
                .copyPartResult()
                .eTag();
        return CompletedPart.builder().partNumber(1).eTag(etag).build();
    }

    private void copyInParts(String from, String to) {
        String id = begin(to);
        complete(to, id, copyPart(from, null, to, id));
    }

    private static String crc32(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return Base64.getEncoder().encodeToString(Ints.toByteArray((int) crc.getValue()));
    }

    @Test
    void anotherGatewayContinuesAnUploadAndCompletionWritesNoData() {
        String id = system.aliceOverTls
                .createMultipartUpload(request -> request.bucket(bucket)
                        .key("d/k")
                        .metadata(Map.of("a", "1"))
                        .checksumAlgorithm(ChecksumAlgorithm.CRC32)
                        .checksumType(ChecksumType.FULL_OBJECT))
                .uploadId();
        CompletedPart replaced = part(s3, "d/k", id, 7, random(10));
        CompletedPart last = part(system.aliceOverTls, "d/k", id, 7, LAST);
        CompletedPart first = part(s3, "d/k", id, 2, FIRST);
        assertEquals(
                List.of(2, 7),
                s3
                        .listPartsPaginator(request ->
                                request.bucket(bucket).key("d/k").uploadId(id).maxParts(1))
                        .parts()
                        .stream()
                        .map(Part::partNumber)
                        .toList());
        assertEquals(List.of(), tree());
        assertError("InvalidPart", () -> complete("d/k", id, first, replaced));
        assertError("InvalidPartOrder", () -> complete("d/k", id, last, first));
        assertError(
                "BadDigest",
                () -> s3.completeMultipartUpload(request -> request.bucket(bucket)
                        .key("d/k")
                        .uploadId(id)
                        .checksumCRC32(crc32(FIRST))
                        .multipartUpload(upload -> upload.parts(first, last))));

        double written = system.metric("dbfs_written_bytes_total");
        CompleteMultipartUploadResponse done = complete("d/k", id, first, last);
        assertEquals(written, system.metric("dbfs_written_bytes_total"));
        assertEquals('"' + HexFormat.of().formatHex(md5(Bytes.concat(md5(FIRST), md5(LAST)))) + "-2\"", done.eTag());
        assertEquals(crc32(WHOLE), done.checksumCRC32());
        assertEquals(done.eTag(), complete("d/k", id, first, last).eTag(), "a repeated completion");
        assertError("NoSuchUpload", () -> part(s3, "d/k", id, 1, LAST));

        ResponseBytes<GetObjectResponse> read =
                s3.getObjectAsBytes(request -> request.bucket(bucket).key("d/k"));
        assertArrayEquals(WHOLE, read.asByteArray());
        assertEquals(Map.of("a", "1"), read.response().metadata());
        ResponseBytes<GetObjectResponse> second =
                s3.getObjectAsBytes(request -> request.bucket(bucket).key("d/k").partNumber(2));
        assertArrayEquals(LAST, second.asByteArray());
        assertEquals(2, second.response().partsCount());
    }

    @Test
    void aPartIsCopiedFromARangeAndTheChecksumIsComposite() {
        put("source", "0123456789");
        String id = s3.createMultipartUpload(
                        request -> request.bucket(bucket).key("k").checksumAlgorithm(ChecksumAlgorithm.CRC32))
                .uploadId();
        CompletedPart part = copyPart("source", "bytes=2-5", "k", id);
        assertEquals(etagOf("2345".getBytes(UTF_8)), part.eTag());
        assertEquals(
                crc32(Base64.getDecoder().decode(crc32("2345".getBytes(UTF_8)))) + "-1",
                complete("k", id, part).checksumCRC32());
        assertEquals("2345", get("k"));
    }

    @Test
    void aRefusedCompletionLeavesTheUploadAndTheObject() {
        put("k", "old");
        String id = begin("k");
        CompletedPart first = part(s3, "k", id, 1, LAST);
        CompletedPart second = part(s3, "k", id, 2, "new".getBytes(UTF_8));
        assertError("EntityTooSmall", () -> complete("k", id, first, second));
        assertError(
                "PreconditionFailed",
                () -> s3.completeMultipartUpload(request -> request.bucket(bucket)
                        .key("k")
                        .uploadId(id)
                        .ifNoneMatch("*")
                        .multipartUpload(upload -> upload.parts(second))));
        assertEquals("old", get("k"));
        complete("k", id, second);
        assertEquals("new", get("k"));
    }

    @Test
    void uploadsAreListedAndAbortedOnlyByTheirOwner() {
        chmod("", 0777);
        Map<String, String> ids = Maps.toMap(List.of("b", "a/1", "a/2", "c"), this::begin);
        String id = Objects.requireNonNull(ids.get("b"));
        var _ = part(s3, "b", id, 1, LAST);
        assertEquals(
                List.of("a/1", "a/2", "b", "c"),
                s3
                        .listMultipartUploadsPaginator(
                                request -> request.bucket(bucket).maxUploads(1))
                        .uploads()
                        .stream()
                        .map(MultipartUpload::key)
                        .toList());
        assertEquals(
                List.of("a/"),
                s3
                        .listMultipartUploadsPaginator(
                                request -> request.bucket(bucket).delimiter("/").maxUploads(1))
                        .commonPrefixes()
                        .stream()
                        .map(CommonPrefix::prefix)
                        .toList());
        assertEquals(
                List.of(),
                system.bob
                        .listMultipartUploads(request -> request.bucket(bucket))
                        .uploads());
        assertError(
                "NoSuchUpload",
                () -> system.bob.abortMultipartUpload(
                        request -> request.bucket(bucket).key("b").uploadId(id)));
        assertError("NoSuchUpload", () -> part(s3, "c", id, 1, LAST));

        ids.forEach((key, upload) -> s3.abortMultipartUpload(
                request -> request.bucket(bucket).key(key).uploadId(upload)));
        assertEquals(
                List.of(),
                s3.listMultipartUploads(request -> request.bucket(bucket)).uploads());
        assertEquals(
                Optional.empty(),
                DirectoryWalk.lookup(system.mount.fileSystem(), InodeId.TRANSFERS, Name.of("s3-" + id)));
    }

    @Test
    void partsAreChargedToTheQuotaOfTheirDestination() {
        setQuota("", MIB);
        assertQuotaRefuses(2 * MIB);
        byte[] bytes = random(600_000);
        String first = begin("d/k");
        String second = begin("other");
        var _ = part(s3, "other", second, 1, bytes);
        assertError("QuotaExceeded", () -> part(s3, "other", second, 2, bytes));
        assertError("QuotaExceeded", () -> part(s3, "d/k", first, 1, bytes));
        assertQuotaRefuses(bytes.length);

        s3.abortMultipartUpload(request -> request.bucket(bucket).key("other").uploadId(second));
        CompletedPart part = part(s3, "d/k", first, 1, bytes);
        assertEquals(part, part(s3, "d/k", first, 1, bytes), "a repeated part needs no more room");
        complete("d/k", first, part);

        String replacement = begin("d/k");
        complete("d/k", replacement, part(s3, "d/k", replacement, 1, random(900_000)));
        assertEquals(900_000, stat("d/k").sizeBytes());
    }

    @Test
    void anUploadKeepsThePermissionsOfItsSourceAndOfTheObjectThatItReplaces() {
        put("secret", "text");
        chgrp("secret", 77);
        chmod("secret", 0640);
        copyInParts("secret", "copy");
        assertEquals(
                List.of(0640, 77), List.of(stat("copy").mode(), stat("copy").gid()));

        String again = begin("copy");
        CompletedPart part = part(s3, "copy", again, 1, LAST);
        chmod("copy", 0600);
        complete("copy", again, part);
        assertEquals(0600, stat("copy").mode());
    }

    @Test
    void theAttributesOfAnObjectListItsParts() {
        String id = begin("k");
        String etag = complete("k", id, part(s3, "k", id, 1, FIRST), part(s3, "k", id, 2, LAST))
                .eTag();
        GetObjectAttributesResponse all = s3.getObjectAttributes(request -> request.bucket(bucket)
                .key("k")
                .objectAttributes(ObjectAttributes.knownValues())
                .maxParts(1));
        assertEquals(
                List.of(etag, (long) WHOLE.length, 2, true),
                List.of(
                        '"' + all.eTag() + '"',
                        all.objectSize(),
                        all.objectParts().totalPartsCount(),
                        all.objectParts().isTruncated()));
        GetObjectAttributesResponse rest = s3.getObjectAttributes(request -> request.bucket(bucket)
                .key("k")
                .objectAttributes(ObjectAttributes.OBJECT_PARTS)
                .partNumberMarker(all.objectParts().nextPartNumberMarker()));
        assertEquals(
                List.of("2 1234"),
                rest.objectParts().parts().stream()
                        .map(part -> part.partNumber() + " " + part.size())
                        .toList());
        assertNull(rest.eTag());
    }

    @Test
    void partsDoNotCountAsInodesOfTheirDestination() {
        setQuota("", MIB, 2);
        assertQuotaRefuses(2 * MIB);
        String first = begin("first");
        String second = begin("second");
        CompletedPart ofFirst = part(s3, "first", first, 1, LAST);
        CompletedPart ofSecond = part(s3, "second", second, 1, LAST);
        put("k", "text");
        complete("first", first, ofFirst);
        assertError("QuotaExceeded", () -> complete("second", second, ofSecond));
    }

    @Test
    void aCopiedPartIsRestrictedByAllDirectoriesOfItsSource() {
        put("own/team/k", "text");
        chmod("own", 0700);
        chmod("own/team", 0750);
        copyInParts("own/team/k", "copy");
        copyInParts("own/team/k", "new/own/team/k");
        assertEquals(
                List.of(0755, 0700, 0750),
                List.of(
                        stat("new").mode(),
                        stat("new/own").mode(),
                        stat("new/own/team").mode()));
        assertEquals(0600, stat("copy").mode());
    }

    @Test
    void aCopyIsChargedOnceToTheGroupOfItsSource() {
        put("k", "x".repeat(MIB));
        chgrp("k", 4712);
        chmod("k", 0640);
        setGroupQuota(4712, 2 * MIB, 2);
        copyInParts("k", "copy");
        copyInParts("k", "copy");
        assertEquals("640 1000:4712", access("copy"));
        assertError("QuotaExceeded", () -> copyInParts("k", "third"));
    }
}
