package io.dbfs.daemon;

import io.dbfs.client.model.MountIdentity.Restarts;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.SharedMemory;
import io.dbfs.daemon.keeper.Keeper;
import io.dbfs.daemon.keeper.KeeperSocket;
import io.dbfs.daemon.keeper.KeeperSocket.Message;
import io.dbfs.daemon.keeper.KeeperSocket.Verb;
import io.dbfs.daemon.process.Run;
import io.dbfs.daemon.process.RunningProcess;
import io.dbfs.fuse.Adapter;
import io.dbfs.fuse.Mount;
import io.dbfs.fuse.MountTable;
import io.dbfs.fuse.libfuse.KilledDaemons;
import io.dbfs.natives.MemoryFile;
import io.dbfs.natives.ReadableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A daemon's side of its {@link Keeper}. A first daemon mounts and gives the keeper the mount. A successor gets the mount from the keeper
 * instead. Without a keeper, every method does nothing.
 */
public final class KeeperLink {
    private static final Logger LOG = LoggerFactory.getLogger(KeeperLink.class);

    /** The exit status for an internal error; see sysexits(3). */
    private static final int EX_SOFTWARE = 70;

    private final @Nullable KeeperSocket socket;
    private final Optional<Run.KeeperAddress> address;
    private final Message welcome;

    private volatile KeptStore store = KeptStore.NONE;
    private @Nullable MappedMemory memory;
    private volatile Consumer<Duration> retirement = flush -> {};

    private KeeperLink(@Nullable KeeperSocket socket, Optional<Run.KeeperAddress> address, Message welcome) {
        this.socket = socket;
        this.address = address;
        this.welcome = welcome;
    }

    /** Connects to the keeper if that has started this process. Other processes may have inherited its variable. */
    public static KeeperLink connect() throws IOException {
        String name = System.getenv().getOrDefault(Keeper.SOCKET_VARIABLE, "");
        Optional<ProcessHandle> keeper =
                ProcessHandle.current().parent().filter(parent -> name.startsWith(Keeper.socketPrefix(parent.pid())));
        if (keeper.isEmpty()) {
            return new KeeperLink(null, Optional.empty(), new Message(Verb.WELCOME, List.of(), null));
        }
        KeeperSocket socket = KeeperSocket.connect(name);
        socket.send(Verb.HELLO, null, Long.toString(ProcessHandle.current().pid()));
        return new KeeperLink(
                socket, Optional.of(new Run.KeeperAddress(RunningProcess.of(keeper.get()), name)), socket.receive());
    }

    public Optional<Run.KeeperAddress> address() {
        return address;
    }

    /** Whether this daemon takes an existing mount over. It must not access the mount point, which would wait for this daemon. */
    public boolean inherits() {
        return !welcome.argument(0).isEmpty();
    }

    /** Whether the previous daemon keeps serving until this one calls {@link #inherit}. */
    boolean isReload() {
        return Boolean.parseBoolean(welcome.argument(1));
    }

    Optional<Restarts> restarts() {
        if (socket == null) {
            return Optional.empty();
        }
        int crashes = Integer.parseInt(welcome.argument(2));
        Instant lastCrash = Instant.EPOCH.plusNanos(Long.parseLong(welcome.argument(4)));
        return Optional.of(new Restarts(
                crashes,
                Integer.parseInt(welcome.argument(3)),
                crashes == 0 ? Optional.empty() : Optional.of(lastCrash)));
    }

    void describe(Metrics metrics) {
        restarts().ifPresent(restarts -> {
            metrics.counter(
                    "dbfs_mount_crashes_total",
                    "Daemons of this mount that died and were replaced.",
                    restarts::crashes);
            metrics.counter(
                    "dbfs_mount_reloads_total",
                    "Daemons of this mount that handed it to a successor.",
                    restarts::reloads);
        });
    }

    /** {@link KeptStore#NONE} before {@link #createStore} or {@link #inherit}. */
    KeptStore store() {
        return store;
    }

    /** Creates the store for a new mount, unless its adapter could not be taken over. */
    void createStore(MountPlan plan) {
        if (socket != null && plan.options().adapter() == Adapter.KERNEL) {
            try {
                memory = MappedMemory.create();
                store = KeptStore.open(memory);
            } catch (IOException e) {
                LOG.warn(
                        "{} will not survive its daemon, because there is no shared memory: {}",
                        plan.mountPoint(),
                        e.getMessage());
            }
        }
    }

    /** Gives the keeper a new mount. */
    void keep(Mount mount, Path mountPoint, MountTraits traits) {
        if (socket == null || memory == null) {
            return;
        }
        traits.keep(store);
        try (ReadableFile connection = ReadableFile.copyOf(mount.descriptor().orElseThrow())) {
            socket.send(Verb.KEEP_MEMORY, memory.mapped().file());
            socket.send(
                    Verb.KEEP_MOUNT,
                    connection,
                    mountPoint.toString(),
                    MountTable.read().deviceAt(mountPoint).orElse(""));
        } catch (IOException e) {
            LOG.warn("{} will not survive its daemon, because its keeper has exited: {}", mountPoint, e.getMessage());
        }
    }

    /** @throws CommandFailure if the plan does not fit the mount that this daemon inherits */
    void requireSameMount(MountPlan plan) {
        if (!plan.mountPoint().toString().equals(welcome.argument(0))) {
            throw CommandFailure.usage(plan.mountPoint() + ": cannot take over the mount at " + welcome.argument(0)
                    + "; a reload cannot change the mount point, and each mount needs its own host keeper");
        }
        if (plan.options().adapter() != Adapter.KERNEL) {
            throw CommandFailure.usage(plan.mountPoint() + ": fuse=jnr cannot take over a mount; unmount it first");
        }
    }

    /**
     * Makes the previous daemon exit, if it still runs, and opens its store. Programs wait from then on.
     *
     * @return the descriptor of the kernel connection
     * @throws CommandFailure if this daemon cannot take the mount over, in which case the previous one is not disturbed
     */
    public int inherit(MountPlan plan) throws IOException {
        KeeperSocket keeper = Objects.requireNonNull(socket);
        requireSameMount(plan);
        MappedMemory inherited = MappedMemory.of(Objects.requireNonNull(welcome.file()));
        try {
            KeptStore.requireReadable(inherited);
        } catch (IllegalStateException e) {
            throw CommandFailure.failed(String.valueOf(e.getMessage()));
        }
        keeper.send(Verb.READY, null);
        try (ReadableFile connection = Objects.requireNonNull(keeper.receive().file())) {
            memory = inherited;
            store = KeptStore.open(inherited);
            return connection.copyDescriptor();
        }
    }

    /** Sets what this daemon does before it exits in favor of a successor. The action gets the time for which it may flush. */
    void onRetire(Consumer<Duration> action) {
        retirement = action;
    }

    /** Reports that startup is complete, and starts handling the keeper's requests. */
    public void serving() {
        if (socket != null) {
            DaemonThreads.start("keeper", () -> obey(socket));
        }
    }

    private void obey(KeeperSocket keeper) {
        Message order;
        try {
            keeper.send(Verb.SERVING, null);
            for (order = keeper.receive(); order.verb() != Verb.RETIRE; order = keeper.receive()) {
                LOG.debug("a message of the keeper is ignored");
            }
        } catch (IOException e) {
            LOG.warn("the keeper has exited, so the mount can no longer be reloaded and will not survive this daemon");
            return;
        }
        try {
            retirement.accept(Duration.ofSeconds(order.argument(0).isEmpty() ? 1 : Long.parseLong(order.argument(0))));
        } finally {
            // No shutdown hook may run, because it would unmount and close the session.
            Runtime.getRuntime().halt(0);
        }
    }

    /**
     * Reports to the keeper why this daemon cannot start. The keeper forwards the reason to the command that requested
     * a reload.
     */
    public void failed(Exception failure) {
        if (socket != null) {
            try {
                socket.send(Verb.FAILED, null, String.valueOf(failure.getMessage()));
            } catch (IOException e) {
                failure.addSuppressed(e);
            }
        }
    }

    /** Exits without unmounting, so that the keeper tries another successor or gives the mount up. */
    void abort(Exception failure) {
        LOG.error("this daemon cannot take the mount over: {}", failure.getMessage(), failure);
        failed(failure);
        Runtime.getRuntime().halt(EX_SOFTWARE);
    }

    /** The shared memory of a mount, mapped into this daemon. */
    private record MappedMemory(MemoryFile mapped) implements SharedMemory {
        /** This only reserves address space. It has room for the largest write buffer in segments of either size. */
        private static final long SIZE_BYTES = 40L << 30;

        static MappedMemory create() throws IOException {
            return new MappedMemory(MemoryFile.create(KilledDaemons.KEPT_MEMORY, SIZE_BYTES));
        }

        static MappedMemory of(ReadableFile file) throws IOException {
            return new MappedMemory(MemoryFile.map(file, SIZE_BYTES));
        }

        @Override
        public long sizeBytes() {
            return SIZE_BYTES;
        }

        @Override
        public ByteBuffer slice(long offset, int bytes) {
            return mapped.slice(offset, bytes);
        }

        @Override
        public void discard(long offset, long bytes) {
            try {
                mapped.discard(offset, bytes);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
