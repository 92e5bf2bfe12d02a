package io.dbfs.client;

import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.Refusals;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.security.Role;
import io.dbfs.proto.CreateSnapshotReply;
import io.dbfs.proto.CreateSnapshotRequest;
import io.dbfs.proto.DeleteSnapshotsRequest;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.GetStatusRequest;
import io.dbfs.proto.ListSnapshotsRequest;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotsGrpc;
import io.dbfs.rpc.Channels;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Takes snapshots of a {@link TestSystem} as an administrator, and reads them through a mount. */
final class TestSnapshots {
    private final TestSystem system;

    TestSnapshots(TestSystem system) {
        this.system = system;
    }

    CreateSnapshotReply take(String name) {
        return call(
                SnapshotsGrpc.getCreateSnapshotMethod(),
                CreateSnapshotRequest.newBuilder().setName(name).build());
    }

    List<Snapshot> list() {
        return call(SnapshotsGrpc.getListSnapshotsMethod(), ListSnapshotsRequest.getDefaultInstance())
                .getSnapshotsList();
    }

    void deleteAll() {
        call(
                SnapshotsGrpc.getDeleteSnapshotsMethod(),
                DeleteSnapshotsRequest.newBuilder()
                        .addAllEpochs(list().stream().map(Snapshot::getEpoch).toList())
                        .build());
    }

    GetStatusReply status() {
        return call(RegistryGrpc.getGetStatusMethod(), GetStatusRequest.getDefaultInstance());
    }

    <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
        try (Channels admin = system.channels(TestCertificates.identity(Role.ADMIN, "one"))) {
            A reply = ClientCalls.blockingUnaryCall(
                    admin.control(system.supernodeAddress()),
                    method,
                    CallOptions.DEFAULT.withDeadlineAfter(60, TimeUnit.SECONDS),
                    request);
            Refusals.check(Refusals.in(reply));
            return reply;
        }
    }

    static Attributes stat(FileSystem files, String path) {
        Attributes found = files.getAttributes(Caller.ROOT, files.root(), Optional.empty());
        for (String name : path.split("/", -1)) {
            found = files.lookup(Caller.ROOT, found.inode(), Name.of(name)).attributes();
        }
        return found;
    }

    static byte[] read(FileSystem files, String path) {
        Attributes file = stat(files, path);
        HandleId handle = files.open(Caller.ROOT, file.inode(), 0).handle();
        try {
            ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(file.sizeBytes()) + 1);
            return Arrays.copyOf(bytes.array(), files.read(file.inode(), handle, 0, bytes));
        } finally {
            files.release(file.inode(), handle);
        }
    }

    /** Lists a directory in small steps, as the kernel does, without "." and "..". */
    static List<String> names(FileSystem files, String path) {
        InodeId directory = stat(files, path).inode();
        HandleId handle = files.openDirectory(Caller.ROOT, directory);
        List<String> names = new ArrayList<>();
        long[] cookie = {0};
        for (int before = -1; names.size() > before; ) {
            before = names.size();
            int limit = before + 30;
            files.readDirectory(Caller.ROOT, directory, handle, cookie[0], (name, inode, type, next, entry) -> {
                if (names.size() == limit) {
                    return false;
                }
                cookie[0] = next;
                return names.add(new String(name, StandardCharsets.UTF_8));
            });
        }
        files.releaseDirectory(directory, handle);
        return names.subList(2, names.size());
    }
}
