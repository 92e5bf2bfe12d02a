package io.dbfs.daemon;

import io.dbfs.client.MountConfig;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.concurrent.CallDeadline;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.fs.DirectorySink;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.KernelCache;
import io.dbfs.common.fs.RequestOrder;
import io.dbfs.common.log.CurrentOperation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A filesystem that can be mounted before its servers are reachable. Calls wait for {@link #connect}, and fail with ETIMEDOUT after the
 * operation timeout. Only stat, open and sync of the root are answered at once, because systemd, mount(8) and umount(8) depend on them.
 * Thread-safe.
 */
final class DeferredFileSystem extends ForwardingFileSystem {
    private static final int ROOT_MODE = 0755;

    private final MountTraits traits;
    private final boolean inUse;
    private final CompletableFuture<FileSystem> target;
    private final List<Consumer<FileSystem>> attachments = new CopyOnWriteArrayList<>();

    /** Handles of the root that were opened before the connection count downwards; those of the target are positive. */
    private final AtomicLong lastEarlyHandle = new AtomicLong();

    /** The target's handle for each early handle that has been read. */
    private final Map<HandleId, HandleId> reopened = new ConcurrentHashMap<>();

    /** Whether this thread's last stat of the root returned placeholders, which the kernel must not cache. */
    private final ThreadLocal<Boolean> returnedPlaceholder = ThreadLocal.withInitial(() -> false);

    /** @param inUse whether an earlier daemon has served the mount, so that not even calls on the root can be answered at once */
    DeferredFileSystem(MountTraits traits, boolean inUse, MountConfig config) {
        this(traits, inUse, config, new CompletableFuture<>());
    }

    private DeferredFileSystem(
            MountTraits traits, boolean inUse, MountConfig config, CompletableFuture<FileSystem> target) {
        super(() -> await(target, config));
        this.traits = traits;
        this.inUse = inUse;
        this.target = target;
    }

    private static FileSystem await(CompletableFuture<FileSystem> target, MountConfig config) {
        if (!target.isDone()) {
            LongSupplier nanoTime = System::nanoTime;
            new CallDeadline(
                            nanoTime.getAsLong(),
                            config.operationTimeout(),
                            nanoTime,
                            () -> config.hard() && !CurrentOperation.isAbandoned())
                    .awaitDone("the mount to reach its servers", target);
        }
        if (target.isCompletedExceptionally()) {
            throw new FsException(Errno.EIO, "the mount ended before it reached its servers");
        }
        return target.join();
    }

    /** Passes all waiting and later calls to a filesystem with the same traits. Must be called after the mount. */
    void connect(FileSystem fileSystem) {
        attachments.forEach(attachment -> attachment.accept(fileSystem));
        target.complete(fileSystem);
    }

    /** Fails all waiting and later calls, unless the filesystem is connected. The target is not closed. */
    @Override
    public void close() {
        target.completeExceptionally(new IllegalStateException("closed"));
    }

    private boolean isConnected() {
        return target.isDone() && !target.isCompletedExceptionally();
    }

    private boolean answersAtOnce() {
        return !inUse && !isConnected();
    }

    /** The kernel never repeats a release, so one that arrives before the connection is not refused, but waits for it. */
    private void whenConnected(Runnable release) {
        if (isConnected()) {
            release.run();
        } else {
            var _ = target.thenRunAsync(release, DaemonThreads.executor("deferred-release"));
        }
    }

    @Override
    public void closing(HandleId handle) {
        if (isConnected()) {
            super.closing(handle);
        }
    }

    @Override
    public void release(InodeId inode, HandleId handle) {
        whenConnected(() -> super.release(inode, handle));
    }

    @Override
    public InodeId root() {
        return traits.root();
    }

    @Override
    public boolean checksPermissions() {
        return traits.checksPermissions();
    }

    @Override
    public boolean keepsLocks() {
        return true;
    }

    @Override
    public void attach(KernelCache cache) {
        attachments.add(fileSystem -> fileSystem.attach(cache));
    }

    @Override
    public void attach(RequestOrder order) {
        attachments.add(fileSystem -> fileSystem.attach(order));
    }

    @Override
    public Attributes getAttributes(Caller caller, InodeId inode, Optional<HandleId> handle) {
        if (inode.equals(root())) {
            boolean waiting = answersAtOnce();
            returnedPlaceholder.set(waiting);
            if (waiting) {
                return new Attributes(inode, InodeType.DIRECTORY, ROOT_MODE, 0, 0, 2, 0, 0, 0, 0, 0, 0, 0);
            }
        }
        return super.getAttributes(caller, inode, handle.filter(open -> !isEarly(open)));
    }

    @Override
    public long attributesValidNanos(InodeId inode) {
        return inode.equals(root()) && returnedPlaceholder.get() ? 0 : super.attributesValidNanos(inode);
    }

    @Override
    public void forget(InodeId inode, long lookups) {
        if (isConnected()) {
            super.forget(inode, lookups);
        }
    }

    @Override
    public void sync(Caller caller) {
        if (!answersAtOnce()) {
            super.sync(caller);
        }
    }

    @Override
    public HandleId openDirectory(Caller caller, InodeId directory) {
        return !answersAtOnce() || !directory.equals(root())
                ? super.openDirectory(caller, directory)
                : new HandleId(lastEarlyHandle.decrementAndGet());
    }

    @Override
    public void readDirectory(Caller caller, InodeId directory, HandleId handle, long cookie, DirectorySink sink) {
        super.readDirectory(caller, directory, resolve(caller, handle), cookie, sink);
    }

    @Override
    public void fsyncDirectory(Caller caller, InodeId directory, HandleId handle, boolean dataOnly) {
        if (!answersAtOnce()) {
            super.fsyncDirectory(caller, directory, resolve(Caller.ROOT.withIntent(caller.intent()), handle), dataOnly);
        }
    }

    @Override
    public void releaseDirectory(InodeId directory, HandleId handle) {
        HandleId opened = isEarly(handle) ? reopened.remove(handle) : handle;
        if (opened != null) {
            whenConnected(() -> super.releaseDirectory(directory, opened));
        }
    }

    private HandleId resolve(Caller caller, HandleId handle) {
        if (!isEarly(handle)) {
            return handle;
        }
        HandleId known = reopened.get(handle);
        if (known != null) {
            return known;
        }
        // The open may wait, so it must not run inside the map's lock.
        HandleId opened = super.openDirectory(caller, root());
        HandleId concurrent = reopened.putIfAbsent(handle, opened);
        if (concurrent == null) {
            return opened;
        }
        super.releaseDirectory(root(), opened);
        return concurrent;
    }

    private static boolean isEarly(HandleId handle) {
        return handle.value() < 0;
    }
}
