package io.dbfs.fuse.jnr;

import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.fs.HandleId;
import io.dbfs.fuse.libfuse.KernelConnection;
import io.dbfs.fuse.libfuse.LibFuse;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import jnr.ffi.Memory;
import jnr.ffi.Pointer;
import jnr.ffi.Runtime;
import jnr.ffi.Struct;
import jnr.ffi.annotations.Delegate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import ru.serce.jnrfuse.struct.FuseOperations;

/**
 * A libfuse session whose loop runs on Java threads: on libfuse's own threads each callback would attach to and detach from the
 * JVM, which costs more than the call.
 */
final class JnrSession implements KernelConnection {
    private static final Logger LOG = LoggerFactory.getLogger(JnrSession.class);

    /** Indexes in {@code struct fuse_operations}, in pointers. */
    private static final int FSYNCDIR_INDEX = 28;

    private static final int FLAGS_INDEX = 38;

    /** flag_nullpath_ok, flag_nopath, flag_utime_omit_ok; jnr-fuse declares them as padding that cannot be set. */
    private static final byte FLAGS = 7;

    private static final int EINTR = 4;
    private static final int EAGAIN = 11;

    private final LibFuse libfuse;
    private final Runtime runtime = Runtime.getSystemRuntime();
    private final PathOperations operations;
    /** A strong reference, since libfuse's pointer does not prevent garbage collection. */
    private final SyncDirectory syncDirectory;

    private final Pointer fuse;
    private final Pointer channel;
    private final long session;
    private final ReleaseOrder order = new ReleaseOrder();
    private final CountDownLatch running;

    JnrSession(LibFuse libfuse, PathOperations operations, Setup setup, int threads) {
        this.libfuse = libfuse;
        this.operations = operations;
        this.syncDirectory = (path, dataOnly, info) ->
                operations.syncDirectory(new HandleId(info.getLong(HANDLE_OFFSET)), dataOnly != 0);
        completeStruct();
        this.fuse = setup.run(operations.struct());
        this.channel = libfuse.sessionNextChan(libfuse.getSession(fuse), Pointer.wrap(runtime, 0));
        this.session = libfuse.getSession(fuse).address();
        this.running = new CountDownLatch(threads);
        for (int i = 1; i <= threads; i++) {
            DaemonThreads.start("fuse-jnr-" + i, this::serve);
        }
    }

    /** Offset of {@code fuse_file_info.fh}. */
    private static final int HANDLE_OFFSET = 24;

    private void completeStruct() {
        Pointer struct = Struct.getMemory(operations.struct());
        struct.putByte((long) FLAGS_INDEX * runtime.addressSize(), FLAGS);
        struct.putPointer(
                (long) FSYNCDIR_INDEX * runtime.addressSize(),
                runtime.getClosureManager().getClosurePointer(SyncDirectory.class, syncDirectory));
    }

    private void serve() {
        try {

            long size = libfuse.chanBufsize(channel);
            Pointer buffer = Memory.allocateDirect(runtime, Math.toIntExact(size));
            Pointer channelCell = Memory.allocateDirect(runtime, runtime.addressSize());
            try {
                for (Optional<Runnable> next = receive(channelCell, buffer);
                        next.isPresent();
                        next = receive(channelCell, buffer)) {
                    next.get().run();
                }
            } finally {
                // libfuse only gets the address, which does not keep the buffer alive.
                Reference.reachabilityFence(buffer);
                Reference.reachabilityFence(channelCell);
            }
        } catch (RuntimeException | Error fault) {
            LOG.error("serve: a thread of the mount failed", fault);
        } finally {
            running.countDown();
        }
    }

    /** Returns the task for the next request, or nothing after the unmount. One thread reads at a time, to know the order. */
    private synchronized Optional<Runnable> receive(Pointer channelCell, Pointer buffer) {
        while (true) {
            channelCell.putPointer(0, channel);
            int length = libfuse.chanRecv(channelCell.address(), buffer.address(), libfuse.chanBufsize(channel));
            if (length > 0) {
                return Optional.of(order.admit(
                        buffer, () -> libfuse.sessionProcess(session, buffer.address(), length, channel.address())));
            }
            if (length != -EINTR && length != -EAGAIN) {
                return Optional.empty();
            }
        }
    }

    @Override
    public boolean awaitEnd(Duration timeout) throws InterruptedException {
        return running.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void dispose() {
        libfuse.unmount("", channel);
        libfuse.destroy(fuse);
    }

    /** The arguments of fuse_setup except for the operations. */
    interface Setup {
        Pointer run(FuseOperations operations);
    }

    /** The C signature of fsyncdir. */
    public interface SyncDirectory {
        @Delegate
        int call(Pointer path, int dataOnly, Pointer info);
    }

    /**
     * Keeps the removal of a name from overtaking the release of a file. The kernel does not wait for a release in
     * {@code close}, and libfuse renames a file that it believes to be open instead of removing it. Thread-safe.
     */
    private static final class ReleaseOrder {
        /** The offset of {@code fuse_in_header.opcode}, and some of its values. */
        private static final int OPCODE_OFFSET = 4;

        private static final int FUSE_UNLINK = 10;
        private static final int FUSE_RMDIR = 11;
        private static final int FUSE_RENAME = 12;
        private static final int FUSE_RELEASE = 18;

        /** A release can wait for an unavailable cluster, which must not block the names of other files for long. */
        private static final long WAIT_SECONDS_MAX = 2;

        private final Queue<CompletableFuture<Boolean>> releases = new ConcurrentLinkedQueue<>();

        /** Returns the task that processes a request. Must be called in the order in which the requests were received. */
        Runnable admit(Pointer request, Runnable process) {
            return switch (request.getInt(OPCODE_OFFSET)) {
                case FUSE_RELEASE -> release(process);
                case FUSE_UNLINK, FUSE_RMDIR, FUSE_RENAME -> afterReleases(process);
                default -> process;
            };
        }

        private Runnable release(Runnable process) {
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            releases.add(done);
            return () -> {
                try {
                    process.run();
                } finally {
                    done.complete(true);
                    releases.removeIf(CompletableFuture::isDone);
                }
            };
        }

        private Runnable afterReleases(Runnable process) {
            List<CompletableFuture<Boolean>> earlier = releases.stream()
                    .map(release -> release.completeOnTimeout(false, WAIT_SECONDS_MAX, TimeUnit.SECONDS))
                    .toList();
            return () -> {
                earlier.forEach(CompletableFuture::join);
                process.run();
            };
        }
    }
}
