package io.dbfs.commands;

import com.google.protobuf.ByteString;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.text.ByteText;
import io.dbfs.files.FileInfo;
import io.dbfs.host.LocalPaths;
import io.dbfs.natives.LocalFile;
import io.dbfs.services.client.FilesClient;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Downloads files and trees as {@code cp -RH} copies them. Everything below the target is created relative to directory descriptors, so no
 * symbolic link can lead a write out of it. One thread scans; {@link ParallelCopies} transfers the files.
 */
final class TreeDownload {
    private static final int DIRECTORY_BITS = 01777;
    private static final int OWNER_BITS = 0700;

    private final FilesClient client;
    private final CopyRules rules;
    private final ParallelCopies copies;
    private final RemoteTree tree;
    private final Deque<Level> levels = new ArrayDeque<>();

    /** A local directory that is being filled. */
    private record Level(LocalFile directory, TreePath source, TreePath target, TargetDirectory pending) {}

    TreeDownload(FilesClient client, CopyRules rules, ParallelCopies copies) {
        this.client = client;
        this.rules = rules;
        this.copies = copies;
        this.tree = new RemoteTree(client);
    }

    /** Downloads an operand to the entry {@code name} of a local directory. The name "." means the directory itself. */
    void download(FileInfo source, Path directory, ByteString name) throws IOException {
        ByteString path = ByteText.encode(LocalPaths.text(directory));
        LocalFile start = LocalFile.directory(path.toByteArray());
        TargetDirectory pending = new TargetDirectory(null, start::close);
        try {
            visit(
                    new RemoteTree.Found(TreePath.of(source.getPath()), source),
                    new LocalEntry(start, name, TreePath.of(path).child(name, 0)),
                    pending);
            while (!levels.isEmpty()) {
                step(levels.element());
            }
        } finally {
            pending.release();
        }
    }

    /** Downloads a file into a device or FIFO that the user has named, such as /dev/null. */
    void downloadInto(FileInfo source, Path device) {
        TreePath path = TreePath.of(source.getPath());
        copies.submit(new TargetDirectory(null, () -> {}), path, path, source.getSize(), progress -> {
            if (rules.keepsExisting()) {
                return Optional.empty();
            }
            try (OutputStream output = Files.newOutputStream(device)) {
                return Optional.of(client.download(path.location(), output, progress));
            }
        });
    }

    private void step(Level level) {
        List<RemoteTree.Found> next = new ArrayList<>();
        copies.attempt(level.source, () -> tree.next().ifPresent(next::add));
        if (next.isEmpty()) {
            levels.pop().pending.release();
            return;
        }
        ByteString name = next.get(0).path().name();
        LocalEntry target = new LocalEntry(level.directory, name, level.target.child(name, 0));
        copies.attempt(target.path(), () -> visit(next.get(0), target, level.pending));
    }

    private void visit(RemoteTree.Found source, LocalEntry target, TargetDirectory parent) throws IOException {
        switch (source.info().getType()) {
            case REGULAR ->
                copies.submit(
                        parent,
                        source.path(),
                        target.path(),
                        source.info().getSize(),
                        progress -> target.writeFile(client, source, rules, progress));
            case DIRECTORY -> enter(source, target, parent);
            case SYMLINK -> target.writeLink(source.info(), rules);
            case OTHER, FILE_TYPE_UNSPECIFIED, UNRECOGNIZED ->
                throw CommandFailure.failed(source.path() + ": neither a file nor a directory");
        }
    }

    private void enter(RemoteTree.Found source, LocalEntry target, TargetDirectory parent) throws IOException {
        if (!levels.isEmpty() && isSame(levels.getLast().directory, source.info())) {
            throw CommandFailure.failed(source.path() + ": cannot copy a directory into itself");
        }
        boolean creates = target.find().isEmpty();
        int mode = source.info().getMode() & DIRECTORY_BITS;
        if (creates) {
            // Until the directory is complete, its owner must be able to fill it. With -p, it is private until it has
            // its group.
            target.directory()
                    .makeDirectory(target.name().toByteArray(), rules.preserves() ? OWNER_BITS : mode | OWNER_BITS);
        }
        LocalFile directory = target.directory().openEntry(target.name().toByteArray());
        try {
            requireDirectory(directory, source, target);
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
        int addedBits = creates ? OWNER_BITS & ~mode : 0;
        TargetDirectory pending = new TargetDirectory(
                parent,
                () -> copies.attempt(target.path(), () -> {
                    try (directory) {
                        if (rules.preserves()) {
                            LocalEntry.preserve(directory, source.info());
                        } else if (addedBits != 0) {
                            directory.setMode(directory.status().mode() & ~addedBits);
                        }
                    }
                }));
        levels.push(new Level(directory, source.path(), target.path(), pending));
        tree.enter(source);
    }

    /** Whether a local directory is a DBFS directory seen through a mount. */
    private static boolean isSame(LocalFile local, FileInfo remote) throws IOException {
        return local.status().identity().inode() == remote.getInode() && local.isOnFuse();
    }

    private static void requireDirectory(LocalFile opened, RemoteTree.Found source, LocalEntry target)
            throws IOException {
        if (!opened.status().isDirectory()) {
            throw CommandFailure.failed(
                    "cannot overwrite non-directory " + target.path() + " with directory " + source.path());
        }
    }
}
