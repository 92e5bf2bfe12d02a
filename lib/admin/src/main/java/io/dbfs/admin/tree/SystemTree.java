package io.dbfs.admin.tree;

import com.google.protobuf.ByteString;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.AbsolutePaths;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Name;
import io.dbfs.common.fs.SnapshotNames;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.GetInodesRequest;
import io.dbfs.proto.Inode;
import io.dbfs.proto.LookupRequest;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.NamespaceChecksGrpc;
import io.dbfs.proto.ReadTreeReply;
import io.dbfs.proto.ReadTreeRequest;
import io.dbfs.proto.StatReply;
import io.dbfs.proto.StatRequest;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Optional;

/** The tree of a running system. */
public final class SystemTree implements TreeServers {
    static final long ROOT = 1;
    private static final ByteString SELF = ByteString.copyFromUtf8(".");

    private final SystemAccess system;
    private final long epoch;

    /** Does not take ownership of {@code system}. */
    public SystemTree(SystemAccess system) {
        this(system, 0);
    }

    /** Reads the snapshot with this epoch, which requires feature level 3. */
    public SystemTree(SystemAccess system, long epoch) {
        this.system = system;
        this.epoch = epoch;
    }

    /** An inode in the snapshot with an epoch, or in the live filesystem for epoch 0. */
    public record Found(Inode inode, long epoch) {}

    /** Returns the live inode at an absolute path, without following symlinks. */
    public static Inode find(SystemAccess system, String path) {
        Found found = findAnywhere(system, path);
        if (found.epoch() != 0) {
            throw CommandFailure.failed(
                    Quoting.name(path) + ": this command does not work on snapshots; give a live path");
        }
        return found.inode();
    }

    /** As {@link #find}, also for a path through {@code .snapshots}. */
    public static Found findAnywhere(SystemAccess system, String path) {
        Found current = lookup(system, ROOT, 0, SELF);
        Iterator<Name> names = AbsolutePaths.names(ByteText.encode(path)).iterator();
        while (names.hasNext()) {
            Name name = names.next();
            try {
                current = lookup(system, current.inode().getId(), current.epoch(), ByteString.copyFrom(name.toBytes()));
            } catch (FsException e) {
                if (e.errno() != Errno.ENOENT && e.errno() != Errno.ENOTDIR) {
                    throw e;
                }
                boolean entersSnapshot = e.errno() == Errno.ENOENT
                        && current.epoch() == 0
                        && name.equals(Name.of(SnapshotNames.DIRECTORY))
                        && names.hasNext();
                current = (entersSnapshot ? enter(system, current.inode(), names.next()) : Optional.<Found>empty())
                        .orElseThrow(() -> CommandFailure.failed(Quoting.name(path) + ": no such file or directory"));
            }
        }
        return current;
    }

    private static Optional<Found> enter(SystemAccess system, Inode directory, Name snapshot) {
        long epoch = new SnapshotAdmin(system)
                .find(new String(snapshot.toBytes(), StandardCharsets.UTF_8))
                .getEpoch();
        GetInodesRequest request = GetInodesRequest.newBuilder()
                .setEpoch(epoch)
                .addIds(directory.getId())
                .build();
        return system.supernode(NamesGrpc.getGetInodesMethod(), request).getInodesList().stream()
                .findFirst()
                .map(inode -> new Found(inode, epoch));
    }

    private static Found lookup(SystemAccess access, long directory, long epoch, ByteString name) {
        LookupRequest request = LookupRequest.newBuilder()
                .setParent(directory)
                .setEpoch(epoch)
                .setName(name)
                .build();
        return new Found(access.supernode(NamesGrpc.getLookupMethod(), request).getInode(), epoch);
    }

    @Override
    public ReadTreeReply readTree(ReadTreeRequest request) {
        return system.supernode(
                NamespaceChecksGrpc.getReadTreeMethod(),
                request.toBuilder().setEpoch(epoch).build());
    }

    @Override
    public StatReply stat(int homeCluster, StatRequest request) {
        return system.contents(
                homeCluster,
                ContentsGrpc.getStatMethod(),
                request.toBuilder().setEpoch(epoch).build());
    }
}
