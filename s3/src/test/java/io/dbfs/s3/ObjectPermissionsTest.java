package io.dbfs.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.DiskClass;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.GetInodesRequest;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.StorageClass;
import io.dbfs.services.path.Permissions;
import io.dbfs.services.path.ServiceUser;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.services.s3.model.GetObjectAclResponse;

/** No operation widens access. */
final class ObjectPermissionsTest extends BucketFixture {
    private void putPrivate(String key) {
        s3.putObject(request -> request.bucket(bucket).key(key).acl("private"), RequestBody.empty());
    }

    private String readAsBob(String key) {
        return system.bob
                .getObjectAsBytes(request -> request.bucket(bucket).key(key))
                .asUtf8String();
    }

    private List<String> grants(String key) {
        return s3.getObjectAcl(request -> request.bucket(bucket).key(key)).grants().stream()
                .map(grant -> Objects.toString(
                                grant.grantee().id(), grant.grantee().typeAsString()) + " " + grant.permission())
                .toList();
    }

    @Test
    void privateOverridesADefaultAclAndExistingPermissions() {
        setAcl("", "access", 7, 0);
        setAcl("", "default", 7, 0);
        put("old", "text");
        put("existing/k", "text");
        assertEquals("text", readAsBob("old"));
        assertError(
                "AccessDenied",
                () -> system.bob.putObject(
                        request -> request.bucket(bucket).key("existing/").acl("private"), RequestBody.empty()));
        for (String key : List.of("new", "old", "folder/", "existing/")) {
            putPrivate(key);
            assertEquals(key.endsWith("/") ? 0700 : 0600, stat(key).mode(), key);
            assertError("AccessDenied", () -> readAsBob(key));
        }
    }

    @Test
    void aReplacementKeepsTheModeGroupAclAndReplicas() {
        chmod("", 0755);
        put("k", "old");
        chgrp("k", 77);
        setAcl("k", "access", 4, 0);
        chmod("k", 04750);
        setReplicas("k", 1);
        put("k", "new");
        put("open", "copied");
        copy("open", "k");
        s3.copyObject(request -> request.sourceBucket(bucket)
                .sourceKey("k")
                .destinationBucket(bucket)
                .destinationKey("k")
                .metadataDirective("REPLACE"));
        assertEquals(List.of("750 1000:77", "copied"), List.of(access("k"), readAsBob("k")));
        assertEquals(1, storageClass("k").getReplicas());
    }

    @Test
    void anObjectHasTheDiskPolicyOfItsDirectoryOrOfTheObjectThatItReplaces() {
        StorageClass onHdds = StorageClass.newBuilder()
                .setDisks(DiskPolicy.newBuilder().setDiskClass(DiskClass.DISK_HDD))
                .build();
        put("k", "old");
        setStorageClass("k", onHdds);
        put("k", "new");
        assertEquals(onHdds, storageClass("k"));
        put("cold/earlier", "data");
        setStorageClass("cold", onHdds);
        put("cold/sub/uploaded", "data");
        copy("cold/earlier", "cold/copied");
        assertEquals(onHdds, storageClass("cold/sub/uploaded"));
        assertEquals(onHdds, storageClass("cold/copied"));
    }

    private StorageClass storageClass(String key) {
        return system.admin
                .call(
                        NamesGrpc.getGetInodesMethod(),
                        GetInodesRequest.newBuilder()
                                .addIds(stat(key).inode().value())
                                .build())
                .getInodes(0)
                .getStorageClass();
    }

    @Test
    void aReplacementOrCopyDoesNotAcquireADefaultAcl() {
        chmod("", 0755);
        put("k", "old");
        chmod("k", 0640);
        setAcl("", "default", 7, 0);
        put("k", "new");
        copy("k", "copy");
        assertError("AccessDenied", () -> readAsBob("k"));
        assertError("AccessDenied", () -> readAsBob("copy"));
    }

    @Test
    void aUserWhoCannotKeepTheGroupDoesNotPassItsPermissionsToAnother() {
        chmod("", 0777);
        put("k", "old");
        chmod("k", 0640);
        system.bob.putObject(request -> request.bucket(bucket).key("k"), RequestBody.empty());
        assertEquals("600 2000:200", access("k"));
    }

    @Test
    void aCopyHasNoReadersThatItsSourceOrItsDestinationLacks() {
        chmod("", 0755);
        List.of("group", "other-group", "open", "denied").forEach(key -> put(key, "text"));
        putPrivate("private");
        putPrivate("folder/");
        chgrp("group", 77);
        chmod("group", 0640);
        chmod("other-group", 0640);
        setAcl("denied", "access", 0, 4);
        List.of("private", "group", "open", "denied", "folder/").forEach(key -> copy(key, "new/" + key));
        copy("private", "open");
        copy("group", "other-group");
        assertEquals(
                List.of("600 1000:100", "640 1000:77", "644 1000:100", "700 1000:100", "600 1000:100", "600 1000:100"),
                Stream.of("new/private", "new/group", "new/open", "new/folder", "open", "other-group")
                        .map(this::access)
                        .toList());
        assertError("AccessDenied", () -> readAsBob("new/denied"));
    }

    @Test
    void aCopyWithinASharedBucketStaysShared() {
        setAcl("", "access", 7, 0);
        setAcl("", "default", 7, 0);
        put("k", "text");
        chgrp("k", 77);
        copy("k", "copy");
        assertEquals(List.of("660 1000:100", "text"), List.of(access("copy"), readAsBob("copy")));
    }

    @Test
    void anAclShowsThePermissionsAndCanOnlyBeMadePrivate() {
        String etag = put("k", "text").eTag();
        assertEquals(List.of("1000 FULL_CONTROL"), grants("k"));
        chmod("", 0755);
        assertEquals(List.of("1000 FULL_CONTROL", "Group READ"), grants("k"));
        setAcl("k", "access", 6, 0);
        GetObjectAclResponse shared =
                s3.getObjectAcl(request -> request.bucket(bucket).key("k"));
        Runnable putShared = () -> s3.putObjectAcl(request -> request.bucket(bucket)
                .key("k")
                .accessControlPolicy(policy -> policy.owner(shared.owner()).grants(shared.grants())));
        putShared.run();
        assertEquals(List.of("1000 FULL_CONTROL", "2000 READ", "2000 WRITE"), grants("k"));
        assertError(
                "AccessDenied",
                () -> system.bob.putObjectAcl(
                        request -> request.bucket(bucket).key("k").acl("private")));

        s3.putObjectAcl(request -> request.bucket(bucket)
                .key("k")
                .accessControlPolicy(policy -> policy.grants(shared.grants().get(0))));
        assertError("NotImplemented", putShared::run);
        assertError("AccessDenied", () -> readAsBob("k"));
        assertEquals(etag, head("k").eTag());

        assertEquals(
                2, s3.getBucketAcl(request -> request.bucket(bucket)).grants().size());
        assertError(
                "BucketAlreadyOwnedByYou",
                () -> s3.createBucket(request -> request.bucket(bucket).acl("private")));
        s3.putBucketAcl(request -> request.bucket(bucket).acl("private"));
        assertEquals(0700, stat("").mode());
        assertError("AccessDenied", () -> system.bob.getBucketAcl(request -> request.bucket(bucket)));
    }

    @Test
    void s3cmdSeesTheGrantThatItRevokes() throws IOException {
        put("k", "text");
        chmod("k", 0640);
        RawRequest read = raw(SdkHttpMethod.GET, "k?acl", "");
        assertFalse(read.send().contains("AllUsers"));
        assertTrue(read.asS3cmd().send().contains("AllUsers"));
        s3.putObjectAcl(request -> request.bucket(bucket).key("k").acl("private"));
        assertFalse(read.asS3cmd().send().contains("AllUsers"));
    }

    @Test
    void aCopyIsRestrictedByTheDirectoriesThatItLeaves() {
        chmod("", 0755);
        List.of("team/k", "team/sub/", "own/deep/k", "named/k").forEach(key -> put(key, ""));
        chgrp("team", 77);
        chmod("team", 02770);
        chmod("own", 0744);
        setAcl("named", "access", 1, 0);
        List.of("team/k", "team/sub/", "own/deep/k", "named/k").forEach(key -> copy(key, "new/" + key));
        copy("own/deep/k", "own/k");
        assertEquals(
                List.of("640 1000:77", "750 1000:77", "600 1000:100", "640 1000:100", "644 1000:100"),
                Stream.of("new/team/k", "new/team/sub", "new/own/deep/k", "new/named/k", "own/k")
                        .map(this::access)
                        .toList());
        assertEquals("", readAsBob("new/named/k"));
    }

    @Test
    void aCopyBetweenDirectoriesWithOneDefaultAclStaysShared() {
        setAcl("", "access", 5, 0);
        setAcl("", "default", 5, 0);
        put("from/", "");
        put("from/k", "text");
        copy("from/", "folder/");
        copy("from/k", "to/k");
        assertEquals(
                List.of(access("from"), access("from/k"), "text"),
                List.of(access("folder"), access("to/k"), readAsBob("to/k")));
    }

    @Test
    void aReplacementChargesItsGroupOnlyTheGrowth() {
        put("k", "x".repeat(MIB));
        chgrp("k", 4711);
        setGroupQuota(4711, MIB, 1);
        put("k", "y".repeat(MIB));
        assertEquals(4711, stat("k").gid());
        assertError("QuotaExceeded", () -> put("k", "z".repeat(2 * MIB)));
    }

    private boolean allowsGroups(String key, int wanted, Integer... groups) {
        return new Permissions(system.mount.fileSystem())
                .allows(new ServiceUser(3000, groups[0], Set.of(groups)), stat(key), wanted);
    }

    @Test
    void aGroupThatWasDeniedStaysDeniedIfTheFileGetsAnotherGroup() {
        chmod("", 0777);
        setAcl("", "default", 4, 0, 4);
        put("k", "text");
        chgrp("k", 77);
        assertFalse(allowsGroups("k", Permissions.READ, 77));
        copy("k", "copy");
        system.bob.putObject(request -> request.bucket(bucket).key("k"), RequestBody.empty());
        assertEquals(
                List.of(false, false),
                List.of(allowsGroups("copy", Permissions.READ, 77), allowsGroups("k", Permissions.READ, 77)));
        assertEquals("text", readAsBob("copy"));
    }

    @Test
    void aReplacementGivesNoWritePermissionToAnotherGroup() {
        chmod("", 0777);
        put("k", "text");
        chmod("k", 0664);
        setAcl("", "default", 7, 7);
        system.bob.putObject(request -> request.bucket(bucket).key("k"), RequestBody.empty());
        assertFalse(allowsGroups("k", Permissions.WRITE, 200));
        assertEquals("644 2000:200", access("k"));
    }
}
