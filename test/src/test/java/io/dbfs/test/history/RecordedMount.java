package io.dbfs.test.history;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.fs.AccessTimes;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.rpc.Channels;
import io.dbfs.test.history.AnswerSource.Cached;
import io.dbfs.test.history.AnswerSource.Logged;
import io.dbfs.test.history.AnswerSource.Missing;
import io.dbfs.test.history.CallKind.Group;
import io.grpc.ClientInterceptor;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A mount that one program uses for calls on names and files, which are recorded. Used by one thread, and not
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

    private static final Set<Errno> ABOUT_NAMES = Set.of(Errno.ENOENT, Errno.EEXIST, Errno.EISDIR, Errno.ENOTDIR);
    private final String process;
    private final AnswerPositions positions = new AnswerPositions();
    private final DbfsFileSystem mount;
    private final TextFiles files;
    private final SharedNames names;
    /** By path, the index of the last lookup that a server answered: the cache must not go back behind it. */
    private final Map<String, Long> lookedUpAt = new HashMap<>();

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
                false,
                NO_BACKGROUND_COMMITS,
                defaults.writeBufferBytes(),
                defaults.readAheadBytes(),
                defaults.fileReadAheadBytes(),
                defaults.blockCacheBytes(),
                false,
                AccessTimes.NEVER,
                AccessTimes.NEVER,
                MountConfig.SHIP_DELAY);
        ClientInterceptor[] network =
                Stream.concat(Stream.of(positions), layers.network().stream()).toArray(ClientInterceptor[]::new);
        mount = DbfsFileSystem.connect(config, new Channels(system.security(), network));
        FileSystem fileSystem = layers.port().apply(mount);
        files = new TextFiles(fileSystem, system.syncs());
        try {
            names = new SharedNames(fileSystem, system.directory());
        } catch (FsException unreachable) {
            close();
            throw unreachable;
        }
    }

    /** See {@link SharedNames#file}. Not recorded. */
    String file(String name) {
        return names.file(name);
    }

    /**
     * Makes the call and returns its record.
     *
     * @param records gets the call twice: at its start without an answer, because the process may be killed, and at its end
     */
    RecordedCall call(Consumer<RecordedCall> records, CallKind kind, List<String> arguments) {
        if (kind.group() == Group.NAMES) {
            names.createParents(arguments);
        }
        positions.begin();
        long start = System.nanoTime();
        records.accept(new RecordedCall(process, kind, arguments, "", start, start, new Missing()));
        String result;
        boolean isAnswered;
        try {
            result = kind.group() == Group.NAMES ? names.run(kind, arguments) : files.run(kind, arguments);
            // Unlocking also succeeds if the lock was lost with its lease, at an unknown time.
            isAnswered = kind != CallKind.UNLOCK || positions.hasChanged(Group.CONTENTS);
            // The reply to a repeated batch does not say where in the log the first attempt was applied.
            isAnswered &= !positions.isBatched() || positions.hasChanged(Group.NAMES);
        } catch (FsException refused) {
            result = refused.errno().name();
            isAnswered = isAnswer(kind, refused.errno());
        }
        // A file that is gone is no reason to doubt the mount.
        isUsable = isAnswered || result.equals(Errno.ENOENT.name());
        AnswerSource source = isAnswered ? source(kind, arguments.get(0)) : new Missing();
        RecordedCall call = new RecordedCall(process, kind, arguments, result, start, System.nanoTime(), source);
        records.accept(call);
        return call;
    }

    private AnswerSource source(CallKind kind, String object) {
        AnswerSource source = positions.source(kind.group());
        if (kind != CallKind.LOOKUP) {
            return source;
        }
        if (source instanceof Logged logged) {
            lookedUpAt.put(object, logged.index());
            return source;
        }
        return new Cached(lookedUpAt.getOrDefault(object, 0L));
    }

    /** Whether an error says something about names, locks or an open file. Others leave open whether the call was made. */
    private static boolean isAnswer(CallKind kind, Errno errno) {
        return switch (kind) {
            case LOCK -> errno == Errno.EAGAIN;
            case READ_OPEN, WRITE_OPEN -> errno == Errno.ENOENT;
            default -> kind.group() == Group.NAMES && ABOUT_NAMES.contains(errno);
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
