package io.dbfs.commands;

import com.google.protobuf.ByteString;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.access.AccessRules;
import io.dbfs.common.access.PosixAcl;
import io.dbfs.files.FileInfo;
import io.dbfs.natives.LocalFile;
import io.dbfs.natives.LocalStatus;
import io.dbfs.natives.NativeException;
import io.dbfs.natives.ProcessUser;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.client.TransferProgress;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/** A name in an open local directory that a download creates or replaces. A symbolic link of that name is never followed. */
record LocalEntry(LocalFile directory, ByteString name, TreePath path) {
    private static final int ACCESS_BITS = 0777;
    private static final int SET_ID_BITS = 06000;
    private static final int PRIVATE = 0600;

    Optional<LocalStatus> find() throws NativeException {
        return directory.find(name.toByteArray(), /* follows= */ false);
    }

    /** Downloads a file under a temporary name and renames it when it is complete. */
    Optional<FileInfo> writeFile(
            FilesClient client, RemoteTree.Found source, CopyRules rules, TransferProgress progress)
            throws IOException {
        Optional<LocalStatus> existing = find();
        if (existing.isPresent() && rules.keepsExisting()) {
            return Optional.empty();
        }
        Optional<LocalStatus> overwritten = replaceable(existing).filter(LocalStatus::isRegular);
        Optional<byte[]> acl = Optional.empty();
        if (overwritten.isPresent()) {
            directory.requireWritable(name.toByteArray());
            try (LocalFile old = directory.openEntry(name.toByteArray())) {
                acl = old.acl();
            }
        }
        byte[] temporary = temporaryName();
        int mode = rules.preserves() || overwritten.isPresent()
                ? PRIVATE
                : source.info().getMode() & ACCESS_BITS;
        LocalFile file = directory.create(temporary, mode);
        try (file) {
            FileInfo received;
            try (OutputStream output = file.output()) {
                received = client.download(source.path().location(), output, progress);
            }
            if (rules.preserves()) {
                preserve(file, received);
            } else if (overwritten.isPresent()) {
                keepPermissions(file, overwritten.get(), acl);
            }
            directory.rename(temporary, name.toByteArray());
            return Optional.of(received);
        } catch (IOException | RuntimeException e) {
            discard(temporary, e);
            throw e;
        }
    }

    private static void keepPermissions(LocalFile file, LocalStatus old, Optional<byte[]> acl) throws NativeException {
        // As with write(2), only root keeps the set-id bits.
        int mode = ProcessUser.id() == 0 ? old.mode() : old.mode() & ~SET_ID_BITS;
        Optional<PosixAcl> kept = acl.map(ByteString::copyFrom).map(PosixAcl::parse);
        if (!setOwner(file, old.uid(), old.gid())) {
            mode &= ACCESS_BITS;
            if (file.status().gid() != old.gid()) {
                kept = kept.map(PosixAcl::forAnotherGroup);
                mode = kept.map(PosixAcl::permissions).orElse(AccessRules.modeForAnotherGroup(mode));
            }
        }
        if (kept.isPresent()) {
            file.setAcl(kept.get().withMode(mode).toBytes().toByteArray());
        } else if (file.acl().isPresent()) {
            // The new file has inherited the default ACL of its directory.
            file.removeAcl();
        }
        file.setMode(mode);
    }

    /** Creates a copy of a symbolic link. */
    void writeLink(FileInfo source, CopyRules rules) throws IOException {
        Optional<LocalStatus> existing = find();
        if (existing.isPresent() && rules.keepsExisting()) {
            return;
        }
        if (replaceable(existing).isPresent()) {
            directory.unlink(name.toByteArray());
        }
        directory.makeLink(name.toByteArray(), source.getTarget().toByteArray());
        if (rules.preserves()) {
            try (LocalFile link = directory.openEntry(name.toByteArray())) {
                if (link.status().isLink()) {
                    setOwner(link, source.getUid(), source.getGid());
                    link.setModified(Instant.EPOCH.plusNanos(source.getMtimeNanos()));
                }
            }
        }
    }

    private Optional<LocalStatus> replaceable(Optional<LocalStatus> existing) {
        if (existing.isPresent()
                && !existing.get().isRegular()
                && !existing.get().isLink()) {
            throw CommandFailure.failed(
                    "cannot overwrite " + (existing.get().isDirectory() ? "directory " : "special file ") + path);
        }
        return existing;
    }

    private void discard(byte[] temporary, Exception cause) {
        try {
            directory.unlink(temporary);
        } catch (NativeException e) {
            cause.addSuppressed(e);
        }
    }

    private static byte[] temporaryName() {
        return (".dbfs-" + UUID.randomUUID()).getBytes(StandardCharsets.US_ASCII);
    }

    /** Sets the time, owner and mode as {@code cp -p} does. */
    static void preserve(LocalFile file, FileInfo source) throws NativeException {
        file.setModified(Instant.EPOCH.plusNanos(source.getMtimeNanos()));
        setOwnerAndMode(file, source.getUid(), source.getGid(), source.getMode());
    }

    private static void setOwnerAndMode(LocalFile file, int uid, int gid, int mode) throws NativeException {
        file.setMode(setOwner(file, uid, gid) ? mode : mode & ACCESS_BITS);
    }

    /** Sets the owner and group, or else only the group if that is permitted; returns whether both were set. */
    private static boolean setOwner(LocalFile file, int uid, int gid) throws NativeException {
        if (file.trySetOwner(uid, gid)) {
            return true;
        }
        file.trySetOwner(-1, gid);
        return false;
    }
}
