package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.snapshot.DirectoryWalk;
import io.dbfs.client.snapshot.DirectoryWalk.Child;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.Refusals;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.files.DownloadRequest;
import io.dbfs.files.ExistingTarget;
import io.dbfs.files.RestoreProgress;
import io.dbfs.files.RestoreRequest;
import io.dbfs.proto.CreateSnapshotRequest;
import io.dbfs.proto.SnapshotsGrpc;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.path.FilePath;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.function.Executable;

/** A gateway with snapshots, and direct access to the filesystem for what the gateway cannot set or show. */
abstract class RestoreSystem extends GatewaySystem {
    static final String ROOT = "0:0";

    FileSystem files() {
        return backend().fileSystem();
    }

    Backend backend() {
        return gateway.services().backend();
    }

    void snapshot(String name) {
        CreateSnapshotRequest request =
                CreateSnapshotRequest.newBuilder().setName(name).build();
        Refusals.check(
                Refusals.in(SnapshotsGrpc.newBlockingStub(supernodeChannel()).createSnapshot(request)));
    }

    ManagedChannel supernodeChannel() {
        ManagedChannel channel =
                NettyChannelBuilder.forTarget(supernode).usePlaintext().build();
        closed.add(0, channel::shutdownNow);
        return channel;
    }

    FilesClient client(String user) {
        FilesClient client =
                new FilesClient(List.of("127.0.0.1:" + gateway.port()), user, Duration.ofSeconds(DEADLINE_SECONDS));
        closed.add(0, client);
        return client;
    }

    static RestoreRequest.Builder from(String snapshot, String path) {
        return RestoreRequest.newBuilder().setSnapshot(snapshot).setPath(bytes(path));
    }

    RestoreProgress restore(String user, RestoreRequest.Builder request) {
        RestoreProgress last = client(user).restore(request.build(), progress -> {});
        assertTrue(last.getDone());
        return last;
    }

    RestoreProgress undelete(String user, String path) {
        return restore(user, from("", path).setExisting(ExistingTarget.EXISTING_TARGET_COMPLETE));
    }

    /** Expects a failure whose message contains a text, after which nothing is staged. */
    void assertRefused(String reason, String text, Executable call) {
        StatusRuntimeException failure = assertThrows(StatusRuntimeException.class, call);
        assertEquals(reason, Objects.requireNonNull(failure.getTrailers()).get(Failures.REASON), failure.toString());
        assertTrue(failure.toString().contains(text), failure.toString());
        assertFalse(isStaging());
    }

    boolean isStaging() {
        return new DirectoryWalk(files(), attributes(InodeId.TRANSFERS), 0)
                .next()
                .isPresent();
    }

    void put(String user, String path, String text) {
        upload(as(user), destination(path).setMakeDirectories(true), text.getBytes(StandardCharsets.UTF_8));
    }

    byte[] read(String user, String path) {
        return download(as(user), DownloadRequest.newBuilder().setPath(bytes(path)));
    }

    String text(String path) {
        return new String(read(ROOT, path), StandardCharsets.UTF_8);
    }

    List<String> tree(String path) {
        return list(path, true).stream().sorted().toList();
    }

    Attributes attributes(InodeId inode) {
        return files().getAttributes(Caller.ROOT, inode, Optional.empty());
    }

    Attributes at(String path) {
        Attributes found = attributes(InodeId.ROOT);
        for (Name name : FilePath.parse(bytes(path)).names()) {
            found = DirectoryWalk.lookup(files(), found.inode(), name).orElseThrow();
        }
        return found;
    }

    void change(String path, AttributeChange change) {
        files().setAttributes(Caller.ROOT, at(path).inode(), Optional.empty(), change);
    }

    void setXattr(String path, String name, byte[] value) {
        files().setXattr(
                        Caller.ROOT,
                        at(path).inode(),
                        bytes(name).toByteArray(),
                        value,
                        FileSystem.XattrMode.CREATE_OR_REPLACE);
    }

    /** Returns an ACL that grants everything to the owner and one other user, and reading and searching to the rest. */
    static byte[] acl(int uid) {
        ByteBuffer acl = ByteBuffer.allocate(44).order(ByteOrder.LITTLE_ENDIAN).putInt(2);
        int[][] entries = {{0x01, 7, -1}, {0x02, 7, uid}, {0x04, 5, -1}, {0x10, 7, -1}, {0x20, 5, -1}};
        for (int[] entry : entries) {
            acl.putShort((short) entry[0]).putShort((short) entry[1]).putInt(entry[2]);
        }
        return acl.array();
    }

    /** Describes everything about a tree that a restore by root keeps, except the contents. */
    List<String> describe(String path) {
        List<String> lines = new ArrayList<>(List.of(describe(at(path))));
        if (at(path).type() != InodeType.DIRECTORY) {
            return List.copyOf(lines);
        }
        DirectoryWalk walk = new DirectoryWalk(files(), at(path), 0);
        for (Optional<Child> next = walk.next(); next.isPresent() || !walk.isAtTop(); next = walk.next()) {
            if (next.isEmpty()) {
                walk.leave();
            } else {
                lines.add(walk.path() + " " + next.get().name() + " "
                        + describe(next.get().attributes()));
                if (next.get().attributes().type() == InodeType.DIRECTORY) {
                    walk.enter(next.get());
                }
            }
        }
        return lines.stream().sorted().toList();
    }

    private String describe(Attributes file) {
        List<String> xattrs = files().listXattrs(Caller.ROOT, file.inode()).stream()
                .map(name -> new String(name, StandardCharsets.UTF_8)
                        + Arrays.toString(files().getXattr(Caller.ROOT, file.inode(), name)))
                .sorted()
                .toList();
        return List.of(
                        file.type(),
                        Integer.toOctalString(file.mode()),
                        file.uid(),
                        file.gid(),
                        file.linkCount(),
                        file.device(),
                        file.sizeBytes(),
                        file.allocatedBytes(),
                        file.mtimeNanos(),
                        files().getFlags(file.inode()),
                        xattrs)
                .toString();
    }
}
