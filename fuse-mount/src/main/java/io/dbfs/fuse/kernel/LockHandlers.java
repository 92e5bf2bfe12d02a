package io.dbfs.fuse.kernel;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.common.fs.FileSystem.PendingLock;
import io.dbfs.common.fs.HandleId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles locks ({@code struct fuse_lk_in}). A blocking request is answered asynchronously, by the thread that completes the
 * lock.
 */
final class LockHandlers {
    private static final Logger LOG = LoggerFactory.getLogger(LockHandlers.class);

    private static final int F_RDLCK = 0;

    private static final int F_WRLCK = 1;
    private static final int F_UNLCK = 2;

    private static final int FUSE_LK_FLOCK = 1;

    private final FileSystem fileSystem;

    LockHandlers(FileSystem fileSystem) {
        this.fileSystem = fileSystem;
    }

    void register(Dispatcher dispatcher) {
        dispatcher
                .on(Opcode.GETLK, this::getLock)
                .on(Opcode.SETLK, (request, reply) -> setLock(request, reply, /* waits= */ false))
                .on(Opcode.SETLKW, (request, reply) -> setLock(request, reply, /* waits= */ true));
    }

    /** The fields of a request. */
    private record LockArguments(LockOwner owner, int type, Lock lock) {
        static LockArguments read(Request in) {
            HandleId handle = in.handle();
            long owner = in.u64();
            long start = in.u64();
            long end = in.u64();
            int type = in.u32();
            int pid = in.u32();
            boolean flock = (in.u32() & FUSE_LK_FLOCK) != 0;
            if (type < F_RDLCK || type > F_UNLCK || start < 0 || end < start) {
                throw new FsException(Errno.EINVAL, "lock of type " + type + ", bytes " + start + " to " + end);
            }
            Lock lock = new Lock(flock, type == F_WRLCK, start, end, pid);
            return new LockArguments(new LockOwner(in.inode(), handle, owner), type, lock);
        }
    }

    private void getLock(Request in, Reply reply) {
        LockArguments arguments = LockArguments.read(in);
        Optional<Lock> conflict = fileSystem.testLock(arguments.owner(), arguments.lock());
        Lock reported = conflict.orElse(arguments.lock());
        int held = reported.exclusive() ? F_WRLCK : F_RDLCK;
        reply.u64(reported.start())
                .u64(reported.end())
                .u32(conflict.isPresent() ? held : F_UNLCK)
                .u32(conflict.isPresent() ? reported.pid() : 0)
                .send();
    }

    private void setLock(Request in, Reply reply, boolean waits) {
        LockArguments arguments = LockArguments.read(in);
        if (arguments.type() == F_UNLCK) {
            fileSystem.unlock(arguments.owner(), arguments.lock());
            reply.send();
            return;
        }
        PendingLock pending = fileSystem.lock(arguments.owner(), arguments.lock(), waits);
        if (!reply.pending().onAbandon(pending::abandon)) {
            pending.abandon();
        }
        CompletableFuture<Void> held = pending.ask(in.caller());
        if (held.isDone() && !held.isCompletedExceptionally()) {
            if (!reply.send()) {
                pending.abandon();
            }
            return;
        }
        PendingRequest later = reply.later();
        var _ = held.whenComplete((done, failure) -> answer(arguments, pending, later, failure));
        later.onInterrupt(pending::interrupt);
    }

    private void answer(
            LockArguments arguments, PendingLock pending, PendingRequest later, @Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause == null) {
            if (!later.answer(Optional.empty())) {
                pending.abandon();
            }
        } else if (cause instanceof FsException expected) {
            later.answer(Optional.of(expected.errno()));
        } else {
            LOG.error(
                    "SETLKW of inode {}: internal error, returned EIO",
                    arguments.owner().inode(),
                    cause);
            later.answer(Optional.of(Errno.EIO));
        }
    }
}
