package io.dbfs.backup;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.snapshot.DirectoryWalk;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.access.ExportedTree;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.common.text.ByteText;
import io.dbfs.daemon.MountPlan;
import io.dbfs.fuse.Mount;
import io.dbfs.fuse.mount.Mounts;
import io.dbfs.natives.ProcessUser;
import io.dbfs.rpc.Channels;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A client of the whole filesystem in this process, which restic can use through a private mount. */
public final class FileClient implements AutoCloseable {
    /**
     * Only this user can reach the mount. An ordinary user, such as the owner of {@code dbfs up}, can access all files only if the kernel
     * checks no permissions, but the mount then has no ACLs.
     */
    private static final String OPTIONS =
            "nosuid,nodev,noexec,noatime" + (ProcessUser.id() == 0 ? "" : ",nodefault_permissions");

    private final MountPlan plan;
    private final DbfsFileSystem files;

    private FileClient(MountPlan plan, DbfsFileSystem files) {
        this.plan = plan;
        this.files = files;
    }

    public static FileClient connect(List<String> supernodes, WorkDirectory work) throws IOException {
        if (!hasCertificate()) {
            throw CommandFailure.failed(
                    "this host has no certificate to access files; join it with a token from: dbfs token create --role mount");
        }
        MountPlan plan = MountPlan.of(
                Optional.empty(), Optional.of(supernodes), Optional.of(work.mountPoint()), List.of(OPTIONS));
        Optional<Role> role = role();
        TransportSecurity security =
                role.isPresent() ? SecurityDirectory.ofHost().open(role.get()) : TransportSecurity.off();
        DbfsFileSystem files = DbfsFileSystem.connect(plan.config(), new Channels(security.identified()));
        if (!files.root().equals(InodeId.ROOT) || files.tree().squash() != ExportedTree.Squash.NONE) {
            files.close();
            throw CommandFailure.failed(
                    "the mounts of this host are limited to an export; use a host that mounts the whole tree");
        }
        return new FileClient(plan, files);
    }

    /** Whether this host has a certificate that may access files, or needs none. That of an administrator is not enough. */
    public static boolean hasCertificate() {
        return role().isPresent() || Stream.of(Role.ADMIN, Role.SUPERNODE).noneMatch(SecurityDirectory.ofHost()::has);
    }

    private static Optional<Role> role() {
        return Stream.of(Role.MOUNT, Role.GATEWAY)
                .filter(SecurityDirectory.ofHost()::has)
                .findFirst();
    }

    public DbfsFileSystem files() {
        return files;
    }

    /** Mounts a view of the files in the work directory. This process must not access the mount point. */
    public Mount mount(FileSystem view) {
        return Mounts.mount(view, plan.mountPoint(), plan.options());
    }

    /** Follows names from a directory, but no symbolic links. Returns nothing if one of them does not exist. */
    public static Optional<Attributes> find(FileSystem files, InodeId directory, List<String> names) {
        Optional<Attributes> found = Optional.of(files.getAttributes(Caller.ROOT, directory, Optional.empty()));
        for (String name : names) {
            found = found.filter(FileClient::isDirectory)
                    .flatMap(parent -> DirectoryWalk.lookup(files, parent.inode(), name(name)));
        }
        return found;
    }

    public static boolean isDirectory(Attributes inode) {
        return inode.type() == InodeType.DIRECTORY;
    }

    public static Name name(String text) {
        return Name.of(ByteText.encode(text).toByteArray());
    }

    @Override
    public void close() {
        files.close();
    }
}
