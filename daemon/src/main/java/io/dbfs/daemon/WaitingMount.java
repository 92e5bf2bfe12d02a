package io.dbfs.daemon;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.DbfsFileSystem;
import io.dbfs.common.FsException;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.metrics.CallTimes;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.daemon.process.SystemdNotifier;
import io.dbfs.fuse.Mount;
import io.dbfs.fuse.MountOptions;
import io.dbfs.fuse.kernel.KernelMount;
import io.dbfs.fuse.kernel.KernelMounter;
import io.dbfs.fuse.mount.Mounts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A mount that exists before its servers are reachable. It retries the connection after any failure until it is
 * unmounted, because even a refusal can be temporary, for example until an expired certificate is renewed. Every mount
 * that is taken over from an earlier daemon is of this kind. Thread-safe.
 */
public final class WaitingMount implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WaitingMount.class);
    private static final Duration CONNECT_PAUSE = Duration.ofSeconds(2);
    private static final Duration REGISTER_PAUSE = Duration.ofMinutes(1);

    private final MountPlan plan;
    private final CallTimes operations;
    private final Runnable onUnmount;
    private final KeeperLink keeper;
    private final boolean persistent;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final CountDownLatch serving = new CountDownLatch(1);
    private final CompletableFuture<SupernodeAddresses> addresses = new CompletableFuture<>();
    private volatile String obstacle = "";

    @GuardedBy("this")
    private @Nullable Mounted kernel;

    @GuardedBy("this")
    private @Nullable DbfsFileSystem connected;

    private record Mounted(Mount mount, DeferredFileSystem fileSystem, MountTraits traits) {
        void close() {
            fileSystem.close();
            mount.close();
        }
    }

    /** Makes one attempt to connect. */
    @FunctionalInterface
    interface Connector {
        DbfsFileSystem connect() throws IOException;
    }

    /**
     * @param onUnmount runs when the mount has ended by other means than {@link #close}
     * @param persistent whether the mount is remembered across reboots, and expected by the health checks
     */
    WaitingMount(MountPlan plan, CallTimes operations, Runnable onUnmount, KeeperLink keeper, boolean persistent) {
        this.keeper = keeper;
        this.persistent = persistent;
        this.plan = plan;
        this.operations = operations;
        this.onUnmount = onUnmount;
    }

    /**
     * Mounts, and starts to connect in the background.
     *
     * @throws io.dbfs.fuse.MountException if the mount fails
     */
    synchronized void start(Connector connector) {
        kernel = mount(PersistentMountRecord.find(plan.mountPoint())
                .map(PersistentMountRecord::traits)
                .orElse(MountTraits.WHOLE_TREE));
        DaemonThreads.start("connect", () -> run(connector));
    }

    /**
     * Takes the mount of an earlier daemon over, and connects in the background. Programs wait in the kernel, where a signal can end
     * them, until that has succeeded or the operation timeout has passed.
     */
    void resume(int descriptor, Connector connector) throws InterruptedException {
        KeptStore store = keeper.store();
        MountTraits traits = MountTraits.inherit(store);
        boolean inUse = store.newest(RecordKind.SESSION).isPresent();
        DeferredFileSystem fileSystem = new DeferredFileSystem(traits, inUse, plan.config());
        KernelMount mount =
                KernelMounter.adopt(descriptor, store, fileSystem, plan.mountPoint(), plan.options(), operations);
        synchronized (this) {
            kernel = watched(mount, fileSystem, traits);
        }
        DaemonThreads.start("connect", () -> run(connector));
        if (inUse) {
            var _ = awaitStatus(plan.config().operationTimeout());
        }
        mount.start();
    }

    /** Waits a limited time for the connection, and returns one line that describes the state of the mount. */
    public String awaitStatus(Duration timeout) throws InterruptedException {
        var _ = serving.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        return status();
    }

    /** Runs an action when the mount is connected. */
    public void onConnected(Consumer<SupernodeAddresses> action) {
        var _ = addresses.thenAccept(action);
    }

    /** See {@link DbfsFileSystem#trimBuffers}. */
    synchronized long trimBuffers() {
        return connected == null ? 0 : connected.trimBuffers();
    }

    private String status() {
        String supernodes = String.join(",", plan.config().supernodes());
        if (serving.getCount() == 0) {
            return "mounted from " + supernodes;
        }
        return "mounted, and waiting for "
                + plan.snapshot().map(name -> "snapshot " + name + " from ").orElse("") + "the supernode at "
                + supernodes + (obstacle.isEmpty() ? "" : ": " + obstacle);
    }

    private Mounted mount(MountTraits traits) {
        DeferredFileSystem fileSystem = new DeferredFileSystem(traits, /* inUse= */ false, plan.config());
        MountOptions options = traits.readOnly() ? plan.options().asReadOnly() : plan.options();
        Mount mount = Mounts.mountPersistently(fileSystem, plan.mountPoint(), options, operations, keeper.store());
        keeper.keep(mount, plan.mountPoint(), traits);
        return watched(mount, fileSystem, traits);
    }

    private Mounted watched(Mount mount, DeferredFileSystem fileSystem, MountTraits traits) {
        keeper.onRetire(flush -> Retirement.run(mount, connected(), flush));
        DaemonThreads.start("watch " + plan.mountPoint(), () -> {
            mount.awaitUnmounted();
            if (isCurrent(mount)) {
                onUnmount.run();
            }
        });
        return new Mounted(mount, fileSystem, traits);
    }

    private synchronized @Nullable DbfsFileSystem connected() {
        return connected;
    }

    private synchronized boolean isCurrent(Mount mount) {
        return kernel != null && kernel.mount().equals(mount);
    }

    private void run(Connector connector) {
        try {
            Optional<DbfsFileSystem> fileSystem = connect(connector);
            if (keeper.inherits()) {
                fileSystem.ifPresent(DbfsFileSystem::takeOver);
            }
            if (fileSystem.isPresent() && serve(fileSystem.get())) {
                SystemdNotifier.status(status());
                LOG.info("{}: {}", plan.mountPoint(), status());
                addresses.complete(fileSystem.get().supernodes());
                if (persistent) {
                    register(fileSystem.get());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            if (keeper.inherits() && serving.getCount() > 0) {
                keeper.abort(e);
            }
            LOG.error("{}: the mount cannot continue", plan.mountPoint(), e);
            onUnmount.run();
        }
    }

    /** Returns empty if the mount was closed first. */
    private Optional<DbfsFileSystem> connect(Connector connector) throws InterruptedException {
        do {
            try {
                return Optional.of(connector.connect());
            } catch (IOException | RuntimeException e) {
                String reason = String.valueOf(e.getMessage());
                if (!reason.equals(obstacle)) {
                    obstacle = reason;
                    LOG.warn("{}: {}", plan.mountPoint(), status());
                    SystemdNotifier.status(status());
                }
            }
        } while (!closed.await(CONNECT_PAUSE.toMillis(), TimeUnit.MILLISECONDS));
        return Optional.empty();
    }

    /** Returns false if the mount was closed in the meantime. */
    private synchronized boolean serve(DbfsFileSystem fileSystem) {
        Mounted current = kernel;
        if (current == null) {
            fileSystem.close();
            return false;
        }
        connected = fileSystem;
        MountTraits traits = MountTraits.of(fileSystem.tree());
        if (persistent) {
            fileSystem
                    .supernodes()
                    .listen(supernodes -> record(supernodes, traits).store());
        }
        if (!traits.equals(current.traits())) {
            LOG.info("{}: mounting again, because the export is new or has changed", plan.mountPoint());
            current.close();
            current = mount(traits);
            kernel = current;
        }
        current.fileSystem().connect(MountService.forKernel(fileSystem, plan));
        keeper.store().settle();
        serving.countDown();
        return true;
    }

    /** Registers the mount with the health checks. That is retried, since it fails until an upgrade has been finalized. */
    private void register(DbfsFileSystem fileSystem) throws InterruptedException {
        boolean reported = false;
        do {
            try {
                record(fileSystem.supernodes().get(), MountTraits.of(fileSystem.tree()))
                        .setExpected(true);
                return;
            } catch (FsException | IOException e) {
                if (!reported) {
                    LOG.info("{}: not yet tracked by the health checks: {}", plan.mountPoint(), e.getMessage());
                    reported = true;
                }
            }
        } while (!closed.await(REGISTER_PAUSE.toMillis(), TimeUnit.MILLISECONDS));
    }

    private PersistentMountRecord record(List<String> supernodes, MountTraits traits) {
        return new PersistentMountRecord(plan.mountPoint(), plan.config().host(), supernodes, plan.security(), traits);
    }

    /** Unmounts, so that programs can no longer write, and then writes back. */
    @Override
    public synchronized void close() {
        closed.countDown();
        try {
            if (kernel != null) {
                kernel.close();
            }
        } finally {
            kernel = null;
            if (connected != null) {
                connected.close();
                connected = null;
            }
        }
    }
}
