package io.dbfs.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.proto.CreateSnapshotRequest;
import io.dbfs.proto.S3LifecycleRecord;
import io.dbfs.proto.SnapshotsGrpc;
import io.dbfs.s3.store.BucketLifecycle;
import io.dbfs.s3.store.Buckets;
import io.dbfs.s3.store.UserTree;
import io.dbfs.services.file.Uploads;
import io.dbfs.services.path.ServiceUser;
import io.dbfs.support.audit.AuditLog;
import io.dbfs.testing.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.ObjectCannedACL;

/** Permissions, quotas, snapshots and expiry: what the filesystem decides about S3 requests. */
final class BoundariesTest extends BucketFixture {
    @Test
    void posixPermissionsDecide() {
        String etag = put("open", "text").eTag();
        s3.putObject(
                request -> request.bucket(bucket).key("private").acl(ObjectCannedACL.PRIVATE),
                RequestBody.fromString("text"));
        put("closed/k", "text");
        chmod("closed", 0700);
        assertEquals(
                List.of(0700, 0644, 0600),
                List.of(stat("").mode(), stat("open").mode(), stat("private").mode()));
        S3Client bob = system.bob;
        assertError("AccessDenied", () -> bob.listObjectsV2(request -> request.bucket(bucket)));
        assertError(
                "AccessDenied",
                () -> bob.getObjectAsBytes(request -> request.bucket(bucket).key("open")));

        chmod("", 0755);
        assertEquals(
                "text",
                bob.getObjectAsBytes(request -> request.bucket(bucket).key("open"))
                        .asUtf8String());
        assertEquals(
                List.of("open true", "private false"),
                bob.listObjectsV2(request -> request.bucket(bucket)).contents().stream()
                        .map(object -> object.key() + " " + object.eTag().equals(etag))
                        .toList());
        assertError(
                "AccessDenied",
                () -> bob.getObjectAsBytes(request -> request.bucket(bucket).key("private")));
        assertError(
                "AccessDenied",
                () -> bob.putObject(request -> request.bucket(bucket).key("new"), RequestBody.empty()));
        assertError(
                "AccessDenied",
                () -> bob.deleteObjectTagging(request -> request.bucket(bucket).key("open")));

        chmod("", 01777);
        assertError(
                "AccessDenied",
                () -> bob.deleteObject(request -> request.bucket(bucket).key("open")));
        assertError(
                "AccessDenied",
                () -> bob.putObject(request -> request.bucket(bucket).key("open"), RequestBody.empty()));
        assertError(
                "AccessDenied",
                () -> bob.copyObject(request -> request.sourceBucket(bucket)
                        .sourceKey("private")
                        .destinationBucket(bucket)
                        .destinationKey("copy")));
        assertError("AccessDenied", () -> bob.deleteBucketLifecycle(request -> request.bucket(bucket)));
        bob.putObject(request -> request.bucket(bucket).key("new"), RequestBody.empty());
        assertEquals(2000, stat("new").uid());
    }

    @Test
    void keysDoNotFollowSymbolicLinksOrClashWithDirectories() {
        put("d/k", "text");
        new Uploads(files).makeLink(S3System.ALICE, destination("to-directory"), ByteString.copyFromUtf8("d"));
        new Uploads(files).makeLink(S3System.ALICE, destination("to-file"), ByteString.copyFromUtf8("d/k"));
        assertEquals(List.of("d/k"), keys(""));
        assertEquals(List.of(), keys("to-directory/"));
        assertEquals(List.of(), keys("../"));
        for (String key : List.of("to-directory/k", "to-file", "d", "d/k/below", "d/k/")) {
            assertError("NoSuchKey", () -> get(key));
            assertError("KeyConflict", () -> put(key, ""));
            delete(key);
        }
        assertError("KeyTooLongError", () -> put("x".repeat(256), ""));
        assertError("InvalidArgument", () -> put("folder/", "contents"));
        assertEquals(List.of("d", "d/k", "to-directory", "to-file"), tree());
    }

    @Test
    void snapshotsCanBeListedReadAndCopiedButNotChanged() {
        String etag = s3.putObject(
                        request -> request.bucket(bucket).key("d/k").metadata(Map.of("a", "1")),
                        RequestBody.fromString("old"))
                .eTag();
        system.admin.call(
                SnapshotsGrpc.getCreateSnapshotMethod(),
                CreateSnapshotRequest.newBuilder()
                        .setName("monday")
                        .setRequestId(1)
                        .build());
        put("d/k", "new");
        String old = ".snapshots/monday/d/k";
        assertEquals(List.of("d/k"), keys(""));
        assertEquals(
                List.of(old + etag),
                s3.listObjectsV2(request -> request.bucket(bucket).prefix(".snapshots/")).contents().stream()
                        .map(object -> object.key() + object.eTag())
                        .toList());
        assertEquals(
                List.of("old", etag, Map.of("a", "1")),
                List.of(get(old), head(old).eTag(), head(old).metadata()));
        assertError("AccessDenied", () -> put(old, "changed"));
        assertError("AccessDenied", () -> delete(old));
        s3.copyObject(request -> request.sourceBucket(bucket)
                .sourceKey(old)
                .destinationBucket(bucket)
                .destinationKey("d/k"));
        assertEquals("old", get("d/k"));
    }

    @Test
    void aQuotaRefusesAdditionsButNotReplacements() {
        RequestBody body = RequestBody.fromBytes(random(600_000));
        s3.putObject(request -> request.bucket(bucket).key("k"), body);
        setQuota("", MIB);
        assertQuotaRefuses(600_000);
        s3.putObject(request -> request.bucket(bucket).key("k"), body);
        assertEquals(List.of("k"), tree());
    }

    @Test
    void objectsExpireByTheSupernodesClockAndTheOwnersPermissions() {
        List.of("logs/a/1", "logs/locked/2", "kept").forEach(key -> put(key, "text"));
        chmod("logs/locked", 0555);
        s3.createMultipartUpload(request -> request.bucket(bucket).key("logs/upload"));
        LifecycleRule rule = LifecycleRule.builder()
                .id("logs")
                .status(ExpirationStatus.ENABLED)
                .filter(filter -> filter.prefix("logs/"))
                .expiration(expiration -> expiration.days(7))
                .abortIncompleteMultipartUpload(abort -> abort.daysAfterInitiation(7))
                .build();
        assertError(
                "NotImplemented",
                () -> putRule(rule.toBuilder()
                        .filter(filter -> filter.objectSizeGreaterThan(1L))
                        .build()));
        assertError(
                "NoSuchLifecycleConfiguration",
                () -> s3.getBucketLifecycleConfiguration(request -> request.bucket(bucket)));
        putRule(rule);
        assertEquals(
                List.of(rule),
                s3.getBucketLifecycleConfiguration(request -> request.bucket(bucket))
                        .rules());

        Instant later = Instant.now().plus(Duration.ofDays(8));
        ObjectExpiry expiry =
                new ObjectExpiry(() -> system.mount, path("").parent(), new S3Audit(AuditLog.NONE), () -> later);
        expiry.run();
        assertTrue(system.mount
                .fileSystem()
                .objects()
                .xattrs(stat("").inode())
                .containsKey("trusted.dbfs.s3.lifecycle.applied"));
        S3LifecycleRecord rules = new BucketLifecycle(
                        new Buckets(new UserTree(system.mount, ServiceUser.ROOT), path("").parent()).get(bucket))
                .get()
                .orElseThrow();
        expiry.apply(bucket, rules, later.minus(Duration.ofDays(2)));
        assertEquals(3, keys("").size());
        assertEquals(
                1,
                s3.listMultipartUploads(request -> request.bucket(bucket))
                        .uploads()
                        .size());

        expiry.apply(bucket, rules, later);
        assertEquals(List.of("kept", "logs", "logs/locked", "logs/locked/2"), tree());
        assertEquals(
                List.of(),
                s3.listMultipartUploads(request -> request.bucket(bucket)).uploads());
    }

    private void putRule(LifecycleRule rule) {
        s3.putBucketLifecycleConfiguration(
                request -> request.bucket(bucket).lifecycleConfiguration(rules -> rules.rules(rule)));
    }

    @Test
    void aUserWithoutMemoryIsToldToSlowDownWhileOthersAreServed() {
        List<HeapBudget.Reservation> held = new ArrayList<>();
        Await.until("earlier requests have ended", () -> system.budget.reservedBytes() == 0);
        assertThrows(FsException.class, () -> {
            while (true) {
                held.add(system.budget
                        .account(S3System.ALICE.uid())
                        .reserve(new HeapBudget.Use("test", 64 << 10, Errno.EAGAIN)));
            }
        });
        try {
            assertError("SlowDown", () -> put("k", "text"));
            assertFalse(system.bob.listBuckets().buckets().isEmpty());
        } finally {
            held.forEach(HeapBudget.Reservation::close);
        }
        put("k", "text");
    }
}
