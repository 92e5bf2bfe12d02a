package io.dbfs.test.history;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.AccessTimes;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.common.rpc.Channels;
import io.dbfs.test.history.AnswerSource.Missing;
import io.dbfs.test.history.CallKind.Group;
import io.grpc.ClientInterceptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A mount that one program uses for calls on names in one directory and on files, which are recorded. Used by one thread, and not
 * any more after a call without an answer: what the mount still has of it would be seen by this program alone.
 */
final class RecordedMount implements AutoCloseable {
    /** The least that is not zero: nothing is cached but under an invalidation stream. */
    private static final Duration VALIDITY = Duration.ofNanos(2);
    /** A call's data is committed by the call, at once. */
    private static final Duration NO_BACKGROUND_COMMITS = Duration.ofHours(1);

    /** Calls wait until servers are back. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    /** The first program gives up earlier. More calls without an answer would make the check slow, and no better. */
    private static final Duration LITTLE_PATIENCE = Duration.ofSeconds(5);

    private static final int REGULAR_FILE = 0100644;
    private final String process;
    private final AnswerPositions positions = new AnswerPositions();
    private final DbfsFileSystem mount;
    private final FileSystem fileSystem;
    private final TextFiles files;
    private final InodeId directory;
    /** By file, when the lock on it was requested that may be held now. */
    private final Map<String, Long> lockedSince = new TreeMap<>();

    private boolean isUsable = true;

    /** See {@link RecordedSystem#mount}. */
    RecordedMount(String process, RecordedSystem system, MountLayers layers) {
        this.process = process;
        MountConfig defaults = MountConfig.of(system.supernodes(), "/mnt/" + process, "localhost", "test");
        MountConfig config = new MountConfig(
                defaults.supernodes(),
                defaults.mountPoint(),
                defaults.host(),
                defaults.version(),
                VALIDITY,
                VALIDITY,
                process.startsWith("p0") ? LITTLE_PATIENCE : PATIENCE,
                NO_BACKGROUND_COMMITS,
                defaults.writeBufferBytes(),
                defaults.readAheadBytes(),
                defaults.fileReadAheadBytes(),
                defaults.blockCacheBytes(),
                false,
                AccessTimes.NEVER,
                AccessTimes.NEVER,
                Duration.ZERO);
        ClientInterceptor[] network =
                Stream.concat(Stream.of(positions), layers.network().stream()).toArray(ClientInterceptor[]::new);
        mount = DbfsFileSystem.connect(config, new Channels(network));
        fileSystem = layers.port().apply(mount);
        files = new TextFiles(fileSystem, system.syncs());
        try {
            directory = directory(Name.of(system.directory()));
        } catch (FsException unreachable) {
            close();
            throw unreachable;
        }
    }

    private InodeId directory(Name name) {
        try {
            return fileSystem
                    .makeDirectory(Caller.ROOT, InodeId.ROOT, name, 0755)
                    .attributes()
                    .inode();
        } catch (FsException exists) {
            return fileSystem
                    .lookup(Caller.ROOT, InodeId.ROOT, name)
                    .attributes()
                    .inode();
        }
    }

    /** The id of the file of this name, which is made if it is missing. Not recorded. */
    String file(String name) {
        try {
            return create(Name.of(name));
        } catch (FsException exists) {
            return lookup(Name.of(name));
        }
    }

    /** Makes the call and returns its record. */
    RecordedCall call(CallKind kind, List<String> arguments) {
        positions.begin();
        long start = System.nanoTime();
        if (kind == CallKind.LOCK) {
            lockedSince.putIfAbsent(arguments.get(0), start);
        }
        String result;
        try {
            result = kind.group() == Group.NAMES
                    ? run(kind, arguments.stream().map(Name::of).toList())
                    : files.run(kind, arguments);
        } catch (FsException refused) {
            if (!isAnswer(kind.group(), refused.errno())) {
                // A file that is gone is no reason to doubt the mount.
                isUsable = refused.errno() == Errno.ENOENT;
                return new RecordedCall(process, kind, arguments, "", start, System.nanoTime(), new Missing());
            }
            result = refused.errno().name();
        }
        if (kind == CallKind.UNLOCK || result.equals(Errno.EAGAIN.name())) {
            lockedSince.remove(arguments.get(0));
        }
        return new RecordedCall(
                process, kind, arguments, result, start, System.nanoTime(), positions.source(kind.group()));
    }

    /** Whether an error says something about names or locks. Others leave open whether the call was made. */
    private static boolean isAnswer(Group group, Errno errno) {
        return switch (group) {
            case NAMES -> errno == Errno.ENOENT || errno == Errno.EEXIST;
            case CONTENTS -> errno == Errno.EAGAIN;
        };
    }

    /** As it is recorded. */
    String process() {
        return process;
    }

    /** Whether every call so far had an answer. */
    boolean isUsable() {
        return isUsable;
    }

    /** Whether this program has locked the file, as far as it knows. */
    boolean hasLocked(String file) {
        return lockedSince.containsKey(file);
    }

    private String run(CallKind kind, List<Name> names) {
        Name name = names.get(0);
        switch (kind) {
            case CREATE -> {
                return create(name);
            }
            case LOOKUP -> {
                return lookup(name);
            }
            case UNLINK -> fileSystem.unlink(Caller.ROOT, directory, name);
            case RENAME -> fileSystem.rename(Caller.ROOT, directory, name, directory, names.get(1), RenameMode.REPLACE);
            default -> throw new IllegalArgumentException("call: " + kind + " (expected: one on names, by name alone)");
        }
        return ModelState.OK;
    }

    private String create(Name name) {
        return inode(fileSystem.makeNode(Caller.ROOT, directory, name, REGULAR_FILE, 0));
    }

    private String lookup(Name name) {
        return inode(fileSystem.lookup(Caller.ROOT, directory, name));
    }

    private static String inode(FileSystem.Entry entry) {
        return Long.toUnsignedString(entry.attributes().inode().value());
    }

    /**
     * Unmounts. The system takes back locks that are still held, at once or when their lease ends; a lease can also have ended before:
     * each lock is released by a call without an answer, which this returns.
     */
    List<RecordedCall> end() {
        List<RecordedCall> releases = new ArrayList<>();
        close();
        lockedSince.forEach((file, since) -> releases.add(new RecordedCall(
                process, CallKind.UNLOCK, List.of(file, process), "", since, System.nanoTime(), new Missing())));
        return releases;
    }

    @Override
    public void close() {
        try {
            mount.close();
        } catch (FsException unreachable) {
            // Everything that had an answer is committed.
            isUsable = false;
        }
    }
}
