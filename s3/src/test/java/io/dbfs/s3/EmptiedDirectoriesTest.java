package io.dbfs.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.security.Role;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.ExportsGrpc;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.RemoveDirectoryOperation;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.services.file.Removal;
import io.dbfs.services.path.FinalLink;
import io.dbfs.testing.Concurrently;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.Tag;

/** What happens to a directory when its last key is deleted. */
final class EmptiedDirectoriesTest extends BucketFixture {
    private int shownBelow(String prefix) {
        return s3.listObjectsV2(request -> request.bucket(bucket).prefix(prefix).delimiter("/"))
                .keyCount();
    }

    @Test
    void aDirectoryWithASettingStaysButIsNotListed() {
        Map<String, Consumer<String>> settings = Map.of(
                "mode", key -> chmod(key, 0750),
                "group", key -> chgrp(key, 77),
                "acl",
                        key -> {
                            setAcl(key, "access", 0, 5);
                            chmod(key, 0755);
                        },
                "default", key -> setAcl(key, "default", 7, 0),
                "tag", key -> setXattr(key, "user.tag.team", new byte[1]),
                "quota", key -> setQuota(key, MIB),
                "replicas", key -> setReplicas(key, 1),
                "export",
                        key -> system.admin.call(
                                ExportsGrpc.getCreateExportMethod(),
                                CreateExportRequest.newBuilder()
                                        .setName(bucket)
                                        .setPath(path(key).toBytes())
                                        .build()));
        settings.forEach((name, setting) -> {
            String directory = "a/b/" + name;
            writeFile(directory + "/k", "text");
            setting.accept(directory);
            InodeId inode = stat(directory).inode();
            put(directory + "/inherited/k", "text");
            assertEquals(List.of(1, 1, 1), List.of(shownBelow(""), shownBelow("a/"), shownBelow("a/b/")), name);
            List.of("/k", "/inherited/k", "/").forEach(key -> delete(directory + key));
            assertEquals(
                    List.of(inode, 0L),
                    List.of(stat(directory).inode(), stat(directory).sizeBytes()),
                    name);
            assertEquals(List.of(0, 0, 0), List.of(shownBelow(""), shownBelow("a/"), keys("").size()), name);
        });

        put("z", "text");
        List<String> before = tree();
        assertError("BucketNotEmpty", () -> s3.deleteBucket(request -> request.bucket(bucket)));
        assertEquals(before, tree());
        delete("z");
        s3.deleteBucket(request -> request.bucket(bucket));
        assertError("NoSuchBucket", () -> get("z"));
    }

    @Test
    void theSupernodeChecksTheSettingsAgainWhenItRemovesADirectory() throws IOException {
        put("d/", "");
        chmod("d", 0750);
        delete("d/");
        assertRemovalIsRefused();
    }

    @Test
    void aLateRemovalKeepsAMarker() throws IOException {
        put("d/", "");
        assertRemovalIsRefused();
    }

    private void assertRemovalIsRefused() throws IOException {
        NameOperation removal = NameOperation.newBuilder()
                .setRemoveDirectory(RemoveDirectoryOperation.newBuilder()
                        .setParent(stat("").inode().value())
                        .setName(ByteString.copyFromUtf8("d"))
                        .setOnlyPlain(true))
                .build();
        GroupCalls supernode = system.supernodeAs(Role.GATEWAY);
        assertEquals(
                Errno.ENOTEMPTY,
                assertThrows(FsException.class, () -> supernode.call(NamesGrpc.getExecuteMethod(), removal))
                        .errno());
    }

    @Test
    void deletingTheListedKeysRemovesATreeThatAMountHasCreated() {
        List.of("a/b/c/1", "a/b/2", "a/empty/gone", "a/folder/3").forEach(key -> writeFile(key, "text"));
        new Removal(files).delete(S3System.ALICE, path("a/empty/gone"), false, () -> false);
        s3.putObject(
                request -> request.bucket(bucket).key("a/folder/").contentType("application/x-directory"),
                RequestBody.empty());
        keys("").forEach(this::delete);
        assertEquals(List.of(), tree());
    }

    @Test
    void directoriesThatAMountHasEmptiedDoNotKeepADeletedPrefixListed() {
        put("a/b/c/gone", "text");
        put("a/k", "text");
        new Removal(files).delete(S3System.ALICE, path("a/b/c/gone"), false, () -> false);
        delete("a/k");
        assertEquals(List.of(0, 0), List.of(shownBelow(""), shownBelow("a/")));
    }

    @Test
    void puttingAnExistingDirectoryKeepsItsTags() {
        writeFile("d/k", "text");
        setXattr("d", "user.tag.team", new byte[] {'a'});
        put("d/", "");
        assertEquals(
                Set.of("team"),
                files.stat(S3System.ALICE, path("d"), FinalLink.NO_FOLLOW)
                        .tags()
                        .keySet());
    }

    @Test
    void aMarkerSurvivesTheConcurrentDeletionOfTheLastKey() {
        for (int round = 0; round < 20; round++) {
            String directory = round + "/";
            put(directory + "k", "");
            chmod(directory, round % 2 == 0 ? 0755 : 0750);
            CompletableFuture<Void> deletion = Concurrently.run(() -> delete(directory + "k"));
            put(directory, "");
            deletion.join();
            assertEquals(List.of(directory), keys(directory));
        }
    }

    @RepeatedTest(10)
    void concurrentDeletionsOfItsLastKeysRemoveADirectory() {
        ExecutorService clients = Executors.newCachedThreadPool();
        try {
            for (int round = 0; round < 30; round++) {
                String directory = round + "/";
                List<String> keys = IntStream.range(0, 6)
                        .mapToObj(number -> directory + number)
                        .toList();
                keys.forEach(key -> put(key, ""));
                CompletableFuture.allOf(keys.stream()
                                .map(key -> CompletableFuture.runAsync(() -> delete(key), clients))
                                .toArray(CompletableFuture<?>[]::new))
                        .join();
            }
        } finally {
            clients.shutdownNow();
        }
        assertEquals(List.of(), tree());
    }

    @Test
    void aMarkerRemovesOnlyItsOwnTags() {
        s3.putObject(request -> request.bucket(bucket).key("d/").tagging("first=1"), RequestBody.empty());
        setXattr("d", "user.tag.team", new byte[] {'a'});
        s3.putObject(request -> request.bucket(bucket).key("d/").tagging("second=2"), RequestBody.empty());
        assertEquals(
                Set.of("team", "second"),
                files.stat(S3System.ALICE, path("d"), FinalLink.NO_FOLLOW)
                        .tags()
                        .keySet());
        delete("d/");
        assertEquals(
                Set.of("team"),
                files.stat(S3System.ALICE, path("d"), FinalLink.NO_FOLLOW)
                        .tags()
                        .keySet());

        put("e/", "");
        s3.putObjectTagging(request -> request.bucket(bucket)
                .key("e/")
                .tagging(tags -> tags.tagSet(Tag.builder().key("k").value("v").build())));
        delete("e/");
        assertEquals(List.of("d"), tree());
    }

    @Test
    void anotherUserRemovesAnImplicitDirectoryUnlessItsGroupWasChanged() {
        setAcl("", "access", 7, 7);
        setAcl("", "default", 7, 7);
        List<String> keys = List.of("out/deep/k", "folder/", "kept/k");
        keys.forEach(
                key -> system.bob.putObject(request -> request.bucket(bucket).key(key), RequestBody.empty()));
        chgrp("kept", 77);
        keys.forEach(this::delete);
        assertEquals(List.of("kept"), tree());
        put("out", "text");
        String message = assertThrows(S3Exception.class, () -> put("kept", "text"))
                .awsErrorDetails()
                .errorMessage();
        assertTrue(message.contains("kept is a hidden directory") && message.contains("dbfs rm -r"), message);
    }

    @Test
    void aKeyBehindManyHiddenDirectoriesKeepsItsParentAsItIs() {
        List<String> directories =
                IntStream.range(10, 50).mapToObj(number -> "top/" + number).toList();
        for (String directory : directories) {
            writeFile(directory + "/k", "");
            chmod(directory, 0775);
        }
        directories.stream()
                .filter(directory -> !directory.equals("top/30"))
                .forEach(directory -> delete(directory + "/k"));
        assertEquals(
                Set.of(),
                system.mount.fileSystem().objects().xattrs(stat("top").inode()).keySet());
        delete("top/30/k");
        assertEquals(0, shownBelow(""));
    }
}
