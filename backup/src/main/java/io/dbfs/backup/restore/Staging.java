package io.dbfs.backup.restore;

import com.google.gson.Gson;
import com.google.protobuf.ByteString;
import io.dbfs.backup.FileClient;
import io.dbfs.backup.Manifest;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.security.Sha256;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/**
 * The directory in which a restore is assembled. Only root can enter it, so no user can see partial files or redirect restic with a
 * symbolic link. It is in the destination if that exists, and otherwise in the nearest directory above. Its name follows from the
 * destination, so a repeated command finds what an interrupted one has left.
 */
final class Staging implements AutoCloseable {
    private static final String PREFIX = ".dbfs-restore-";
    private static final int HASH_BYTES = 8;
    private static final String TREE = "tree";
    private static final String COMPLETE = "complete";
    private static final int O_RDWR = 2;

    private final Inodes inodes;
    private final FileSystem files;
    private final List<String> destination;
    private final Name name;

    /** The number of names of the destination that lead to {@link #parent}. */
    private final int depth;

    private final InodeId parent;
    private final InodeId directory;
    private final FileSystem.LockOwner lock;

    /**
     * The record of a complete tree, which is stored as the target of a symbolic link.
     *
     * @param origin identifies the backup and the path in it
     * @param mtimeNanos the time of the restored directory before its entries were moved
     * @param errors the number of ignored errors, whose table an interrupted removal may have deleted
     */
    record Completion(String origin, long files, long bytes, long mtimeNanos, long errors) {}

    private Staging(Inodes inodes, List<String> destination, int depth) {
        this.inodes = inodes;
        this.files = inodes.files();
        this.destination = destination;
        this.depth = depth;
        name = Name.of(nameFor(destination));
        parent = inodes.find(InodeId.ROOT, destination.subList(0, depth))
                .orElseThrow()
                .inode();
        directory = inodes.makeDirectories(parent, List.of(nameFor(destination)));
        Attributes found = inodes.stat(directory);
        if (!FileClient.isDirectory(found) || found.uid() != 0 || (found.mode() & 077) != 0) {
            throw CommandFailure.failed(path() + " was not created by a restore; remove it, and run the command again");
        }
        inodes.removeAcls(directory);
        inodes.change(directory, AttributeChange.NONE.withMode(Inodes.PRIVATE_DIRECTORY));
        FileSystem.Created file = files.create(Caller.ROOT, directory, Name.of("lock"), 0600, O_RDWR);
        lock = new FileSystem.LockOwner(
                file.entry().attributes().inode(), file.opened().handle(), 1);
    }

    /** Finds or creates the directory for a destination, and locks it. */
    static Staging open(Inodes inodes, List<String> destination) {
        int depth = 0;
        InodeId at = InodeId.ROOT;
        while (inodes.find(at, List.of(nameFor(destination))).isEmpty()) {
            if (depth == destination.size()) {
                if (hasOtherEntries(inodes, at, destination)) {
                    throw occupied(destination);
                }
                break;
            }
            Optional<Attributes> next = inodes.find(at, destination.subList(depth, depth + 1));
            if (next.isEmpty()) {
                break;
            }
            if (!FileClient.isDirectory(next.get())) {
                throw occupied(destination.subList(0, depth + 1));
            }
            at = next.get().inode();
            depth++;
        }
        Staging staging = new Staging(inodes, destination, depth);
        staging.lock();
        return staging;
    }

    private static boolean hasOtherEntries(Inodes inodes, InodeId directory, List<String> destination) {
        return inodes.list(directory).anyMatch(entry -> !entry.equals(Name.of(nameFor(destination))));
    }

    private static CommandFailure occupied(List<String> path) {
        return CommandFailure.failed(quoted(path) + (path.isEmpty() ? " is not empty" : " already exists")
                + ", and a restore overwrites nothing; choose a new path with --to");
    }

    private static String nameFor(List<String> destination) {
        return PREFIX + hash(String.join("/", destination));
    }

    static String hash(String text) {
        return HexFormat.of()
                .formatHex(Sha256.newDigest().digest(ByteText.encode(text).toByteArray()), 0, HASH_BYTES);
    }

    private void lock() {
        try {
            FileSystem.Lock whole = new FileSystem.Lock(/* flock= */ true, /* exclusive= */ true, 0, Long.MAX_VALUE, 0);
            files.lock(lock, whole, /* waits= */ false).ask(Caller.ROOT).join();
        } catch (FsException | CompletionException failure) {
            close();
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause instanceof FsException refused && refused.errno() == Errno.EAGAIN) {
                throw CommandFailure.failed("another restore to " + quoted(destination)
                        + " is running; if it was killed, try again in a minute");
            }
            throw failure;
        }
    }

    /** Returns the quoted path of this directory, for messages. */
    String path() {
        return quoted(Stream.concat(destination.stream().limit(depth), Stream.of(nameFor(destination)))
                .toList());
    }

    private static String quoted(List<String> names) {
        return Quoting.name("/" + String.join("/", names));
    }

    /** Whether the destination is an existing directory, which receives the entries of the restored one. */
    boolean isInDestination() {
        return depth == destination.size();
    }

    /** Discards the files of an interrupted restore, and returns an empty directory that stands for the root of the backup. */
    InodeId newTree() {
        if (isInDestination()
                ? hasOtherEntries(inodes, parent, destination)
                : inodes.find(parent, destination.subList(depth, depth + 1)).isPresent()) {
            remove();
            throw occupied(destination.subList(0, Math.min(depth + 1, destination.size())));
        }
        inodes.deleteTree(directory, Name.of(TREE));
        errors().clear();
        links().clear();
        return inodes.makeDirectories(directory, List.of(TREE));
    }

    Optional<Completion> completion() {
        return inodes.readText(directory, List.of(COMPLETE)).map(json -> new Gson().fromJson(json, Completion.class));
    }

    /** Returns the errors that were ignored while the tree was restored, numbered from 0. */
    StagedTable errors() {
        return new StagedTable(inodes, directory, "errors");
    }

    /** Returns the new inode numbers of the special files that have several names, by their number in the backup. */
    StagedTable links() {
        return new StagedTable(inodes, directory, "links");
    }

    /** Records that the tree is complete and durable. From now on, a repeated command continues with {@link #publish}. */
    void complete(InodeId tree, Completion completion) {
        inodes.sync(directory);
        if (!inodes.find(directory, List.of(TREE)).map(Attributes::inode).equals(Optional.of(tree))) {
            throw CommandFailure.failed("another command has changed " + path() + "; run the restore again");
        }
        inodes.writeText(directory, COMPLETE, new Gson().toJson(completion));
        inodes.sync(directory);
    }

    /** Moves a path of the backup to the destination, with the directories above it that are missing there. Idempotent. */
    void publish(List<String> source) {
        List<String> staged = Stream.concat(Stream.of(TREE), source.stream()).toList();
        if (isInDestination()) {
            inodes.find(directory, staged).ifPresent(this::mergeIntoDestination);
            return;
        }
        int top = staged.size() - (destination.size() - depth);
        if (inodes.find(directory, staged.subList(0, top + 1)).isPresent()) {
            move(
                    inodes.find(directory, staged.subList(0, top)).orElseThrow().inode(),
                    FileClient.name(staged.get(top)),
                    FileClient.name(destination.get(depth)));
        }
    }

    /** The permissions come first, because they may be all that protects the entries. */
    private void mergeIntoDestination(Attributes restored) {
        inodes.removeAcls(parent);
        inodes.change(
                parent,
                AttributeChange.NONE
                        .withUid(restored.uid())
                        .withGid(restored.gid())
                        .withMode(restored.mode()));
        for (byte[] xattr : files.listXattrs(Caller.ROOT, restored.inode())) {
            Manifest.Xattr.read(files, restored.inode(), xattr).write(files, parent);
        }
        // A backup that was taken during a restore contains a staging directory.
        inodes.list(restored.inode())
                .forEach(entry -> move(
                        restored.inode(),
                        entry,
                        entry.equals(name) ? Name.of(nameFor(destination) + "-" + directory.value()) : entry));
    }

    private void move(InodeId from, Name entry, Name newName) {
        try {
            files.rename(Caller.ROOT, from, entry, parent, newName, FileSystem.RenameMode.NO_REPLACE);
        } catch (FsException refused) {
            throw CommandFailure.failed(Quoting.name(ByteString.copyFrom(newName.toBytes())) + " cannot be moved into "
                    + quoted(destination.subList(0, depth)) + ": " + refused.explanation()
                    + "; correct this and repeat the command, which continues with the files in " + path());
        }
    }

    /** Deletes this directory. The tree goes first, so that the lock and the record outlast it. */
    void remove() {
        inodes.deleteTree(directory, Name.of(TREE));
        inodes.deleteTree(parent, name);
        inodes.sync(parent);
    }

    @Override
    public void close() {
        files.release(lock.inode(), lock.handle());
    }
}
