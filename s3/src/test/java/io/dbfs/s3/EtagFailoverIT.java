package io.dbfs.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.proto.ChangeMirrorRequest;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.GetStatusRequest;
import io.dbfs.proto.MirrorChange;
import io.dbfs.proto.MirrorContents;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.model.S3Object;

/** ETags while a cluster and its mirror replace each other. */
final class EtagFailoverIT extends BucketFixture {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final int READ_WRITE = 02;

    EtagFailoverIT() {
        super(new S3System("main"));
    }

    @Test
    void onlyTheObjectsThatChangeGetNewEtags() throws IOException {
        put("object", "a");
        put("changed", "b");
        put("lost", "c");
        writeFile("file", "d");
        Map<String, String> before = etags();
        change(MirrorChange.MIRROR);
        try (MemoryCluster mirror = system.startCluster("standby")) {
            awaitCopies();
            mirror.apply(ContentsCommand.newBuilder()
                    .setMirrorContents(MirrorContents.newBuilder()
                            .setEpoch(1)
                            .setSource(FileAttributes.newBuilder()
                                    .setInode(stat("lost").inode().value())))
                    .build());

            change(MirrorChange.FAIL);
            overwrite("changed");
            // This gives the file the version number and the size that it had before.
            overwrite("lost");
            String added = put("added", "e").eTag();
            Map<String, String> after = etags();
            assertEquals(before.get("object"), after.get("object"));
            assertEquals(before.get("file"), after.get("file"));
            assertEquals(added, after.get("added"));
            assertNotEquals(before.get("changed"), after.get("changed"));
            assertNotEquals(before.get("lost"), after.get("lost"));

            change(MirrorChange.RECOVER);
            assertEquals(after, etags());
        }
    }

    /** Returns the ETags of a listing, after comparing them with those of HEAD requests. */
    private Map<String, String> etags() {
        Map<String, String> etags = new TreeMap<>();
        for (S3Object object :
                s3.listObjectsV2(request -> request.bucket(bucket)).contents()) {
            assertEquals(object.eTag(), head(object.key()).eTag(), object.key());
            etags.put(object.key(), object.eTag());
        }
        return etags;
    }

    private void overwrite(String key) {
        FileSystem mount = system.mount.fileSystem();
        InodeId inode = stat(key).inode();
        HandleId handle = mount.open(Caller.ROOT, inode, READ_WRITE).handle();
        mount.write(Caller.ROOT, inode, handle, 0, ByteBuffer.wrap(new byte[] {'x'}));
        mount.fsync(inode, handle, false);
        mount.release(inode, handle);
    }

    private void awaitCopies() {
        long now = TimeSource.SYSTEM.epochNanos();
        Await.until(
                "the mirror has caught up",
                SOON,
                () -> system
                        .admin
                        .call(RegistryGrpc.getGetStatusMethod(), GetStatusRequest.getDefaultInstance())
                        .getClustersList()
                        .stream()
                        .anyMatch(cluster -> cluster.getPair().getLag().getCopiedNanos() > now));
    }

    private void change(MirrorChange change) {
        ChangeMirrorRequest request = ChangeMirrorRequest.newBuilder()
                .setChange(change)
                .setCluster("main")
                .setMirror("standby")
                .build();
        Await.until(change + " is done", SOON, () -> {
            try {
                return system.admin
                        .call(RegistryGrpc.getChangeMirrorMethod(), request)
                        .getDone();
            } catch (FsException refused) {
                assertEquals(Errno.EBUSY, refused.errno(), refused::toString);
                return false;
            }
        });
    }
}
