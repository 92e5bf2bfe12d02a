package io.dbfs.commands;

import com.google.protobuf.ByteString;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.text.ByteText;
import io.dbfs.files.Destination;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FileType;
import io.dbfs.files.Preserved;
import io.dbfs.files.UpdateRequest;
import io.dbfs.host.CallerIds;
import io.dbfs.host.StandardStreams;
import io.dbfs.natives.LocalFile;
import io.dbfs.natives.LocalStatus;
import io.dbfs.services.client.FileLocation;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.client.TransferProgress;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Uploads local files and trees as {@code cp -RH} copies them. One thread scans; {@link ParallelCopies} transfers the files. */
public final class TreeUpload {
    private static final int ACCESS_BITS = 0777;
    private static final int DIRECTORY_BITS = 01777;
    private static final int OWNER_BITS = 0700;
    private static final int KEPT_INPUT_BYTES = 16 << 20;

    private final FilesClient client;
    private final CopyRules rules;
    private final ParallelCopies copies;
    private final InterruptedUploads interrupted;
    private final boolean followsLinks;
    private final int umask;
    private final Deque<Level> levels = new ArrayDeque<>();

    /** An entry of an open local directory. */
    private record Source(LocalFile directory, byte[] name, TreePath path, boolean follows) {}

    /** A local directory that is being scanned, and its copy. */
    private record Level(
            LocalFile directory,
            LocalStatus.Identity identity,
            TreePath source,
            TreePath target,
            long targetInode,
            TargetDirectory pending,
            Deque<byte[]> names) {}

    public TreeUpload(
            FilesClient client,
            CopyRules rules,
            ParallelCopies copies,
            InterruptedUploads interrupted,
            boolean followsLinks)
            throws IOException {
        this.client = client;
        this.rules = rules;
        this.copies = copies;
        this.interrupted = interrupted;
        this.followsLinks = followsLinks;
        this.umask = CallerIds.umask();
    }

    /** Uploads standard input. */
    public void uploadInput(TreePath target) {
        Destination destination = destination(target).setMode(0666 & ~umask).build();
        ReplayedInput input = new ReplayedInput(StandardStreams.input(), KEPT_INPUT_BYTES);
        copies.submit(
                new TargetDirectory(null, () -> {}),
                target,
                target,
                0,
                progress -> unlessKept(() -> client.upload(input, destination, progress)));
    }

    /**
     * Uploads an operand, which is followed if it is a symbolic link.
     *
     * @param claimsName whether other operands are copied into the same directory
     */
    public void upload(String operand, TreePath target, boolean claimsName) throws IOException {
        byte[] name = ByteText.encode(operand).toByteArray();
        LocalFile start = LocalFile.directory(operand.startsWith("/") ? new byte[] {'/'} : new byte[] {'.'});
        TargetDirectory pending = new TargetDirectory(null, start::close);
        try {
            Source source = new Source(start, name, TreePath.of(ByteText.encode(operand)), /* follows= */ true);
            LocalStatus status = status(source);
            if (claimsName) {
                copies.claim(target.toBytes(), status.isDirectory());
            }
            visit(source, status, target, pending);
            while (!levels.isEmpty()) {
                step(levels.element());
            }
        } finally {
            pending.release();
        }
    }

    private static LocalStatus status(Source source) throws IOException {
        return source.directory
                .find(source.name, source.follows)
                .orElseThrow(() -> new NoSuchFileException(ByteText.decode(source.path.toBytes())));
    }

    private void step(Level level) {
        if (level.names.isEmpty()) {
            copies.attempt(level.source, () -> level.names.addAll(level.directory.nextNames()));
        }
        byte[] name = level.names.poll();
        if (name == null) {
            levels.pop().pending.release();
            return;
        }
        ByteString entry = ByteString.copyFrom(name);
        Source source = new Source(level.directory, name, level.source.child(entry, 0), followsLinks);
        copies.attempt(
                source.path,
                () -> visit(source, status(source), level.target.child(entry, level.targetInode), level.pending));
    }

    private void visit(Source source, LocalStatus status, TreePath target, TargetDirectory parent) throws IOException {
        if (status.isDirectory()) {
            rules.requireRecursive(source.path);
            enter(source, target, parent);
        } else if (status.isRegular()) {
            copies.submit(
                    parent,
                    target,
                    source.path,
                    status.sizeBytes(),
                    progress -> unlessKept(() -> sendFile(source, target, progress)));
        } else if (status.isLink()) {
            copies.submit(
                    parent, target, source.path, 0, progress -> unlessKept(() -> sendLink(source, status, target)));
        } else {
            throw CommandFailure.failed(source.path + ": neither a file nor a directory");
        }
    }

    private void enter(Source source, TreePath target, TargetDirectory parent) throws IOException {
        LocalFile directory = source.directory.openToRead(source.name, source.follows);
        try {
            LocalStatus status = directory.status();
            if (levels.stream().anyMatch(level -> level.identity.equals(status.identity()))) {
                throw CommandFailure.failed(source.path + ": a symbolic link leads to a directory that contains it");
            }
            if (!levels.isEmpty()
                    && status.identity().inode() == levels.getLast().targetInode
                    && directory.isOnFuse()) {
                throw CommandFailure.failed(source.path + ": cannot copy a directory into itself");
            }
            FileLocation location = target.location();
            Optional<FileInfo> existing = new RemotePaths(client).find(location, location.parent() == 0);
            if (existing.isPresent() && existing.get().getType() != FileType.DIRECTORY) {
                throw CommandFailure.failed(
                        "cannot overwrite non-directory " + target + " with directory " + source.path);
            }
            int mode = status.mode() & DIRECTORY_BITS & ~umask;
            // Until the directory is complete, its owner must be able to fill it. With -p, it is private until it has
            // its group.
            FileInfo copy = existing.orElseGet(
                    () -> client.makeDirectory(location, rules.preserves() ? OWNER_BITS : mode | OWNER_BITS));
            int finalMode = existing.isPresent() ? copy.getMode() : (copy.getMode() & ~DIRECTORY_BITS) | mode;
            TargetDirectory pending = new TargetDirectory(parent, () -> {
                directory.close();
                copies.attempt(target, () -> complete(target, status, copy.getMode(), finalMode));
            });
            levels.push(new Level(
                    directory, status.identity(), source.path, target, copy.getInode(), pending, new ArrayDeque<>()));
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    private void complete(TreePath target, LocalStatus source, int currentMode, int finalMode) {
        FileLocation location = target.location();
        UpdateRequest.Builder change =
                UpdateRequest.newBuilder().setPath(location.path()).setParent(location.parent());
        if (rules.preserves()) {
            FileInfo changed = client.update(change.clone()
                    .setMtimeNanos(mtimeNanos(source))
                    .setPreserved(preserved(source))
                    .build());
            // A gateway before 0.3.0 ignores the preserved attributes.
            if ((changed.getMode() & ACCESS_BITS) != (source.mode() & ACCESS_BITS)) {
                client.update(change.setMode(source.mode() & DIRECTORY_BITS).build());
            }
        } else if (currentMode != finalMode) {
            client.update(change.setMode(finalMode).build());
        }
    }

    private FileInfo sendFile(Source source, TreePath target, TransferProgress progress) throws IOException {
        try (LocalFile file = source.directory.openToRead(source.name, source.follows)) {
            LocalStatus status = file.status();
            // Set-id bits are only sent together with their owner.
            Destination destination = destination(target, status)
                    .setSize(status.sizeBytes())
                    .setMode(status.mode() & ACCESS_BITS & (rules.preserves() ? ACCESS_BITS : ~umask))
                    .build();
            Optional<FileInfo> resumed = interrupted.resume(file::input, destination, progress);
            return resumed.isPresent() ? resumed.get() : client.upload(file::input, destination, progress);
        }
    }

    private FileInfo sendLink(Source source, LocalStatus status, TreePath target) throws IOException {
        try {
            return client.makeLink(
                    destination(target, status).build(), ByteString.copyFrom(source.directory.readLink(source.name)));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                throw CommandFailure.failed(
                        source.path + ": the gateway cannot create symbolic links; upgrade it, or follow them with -L");
            }
            throw e;
        }
    }

    private Destination.Builder destination(TreePath target, LocalStatus source) {
        Destination.Builder destination = destination(target);
        return rules.preserves()
                ? destination.setMtimeNanos(mtimeNanos(source)).setPreserved(preserved(source))
                : destination;
    }

    private Destination.Builder destination(TreePath target) {
        FileLocation location = target.location();
        return Destination.newBuilder()
                .setPath(location.path())
                .setParent(location.parent())
                .setNoReplace(rules.keepsExisting())
                .setKeepAttributes(true)
                .setMakeDirectories(location.parent() == 0);
    }

    private static Preserved preserved(LocalStatus source) {
        return Preserved.newBuilder()
                .setMode(source.mode())
                .setUid(source.uid())
                .setGid(source.gid())
                .build();
    }

    private static long mtimeNanos(LocalStatus source) {
        Instant time = source.modified();
        return TimeChange.to(time.getEpochSecond(), time.getNano()).nanos();
    }

    private Optional<FileInfo> unlessKept(Sending sending) throws IOException {
        try {
            return Optional.of(sending.run());
        } catch (StatusRuntimeException e) {
            if (rules.keepsExisting() && e.getStatus().getCode() == Status.Code.ALREADY_EXISTS) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private interface Sending {
        FileInfo run() throws IOException;
    }
}
