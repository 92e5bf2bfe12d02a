package io.dbfs.fuse.kernel;

import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.KernelCache;
import io.dbfs.common.metrics.CallTimes;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.fuse.Mount;
import io.dbfs.fuse.MountException;
import io.dbfs.fuse.MountOptions;
import io.dbfs.fuse.MountTable;
import io.dbfs.fuse.Privileges;
import io.dbfs.fuse.libfuse.KernelConnection;
import io.dbfs.fuse.libfuse.KilledDaemons;
import io.dbfs.fuse.libfuse.LibC;
import io.dbfs.fuse.libfuse.LibFuse3;
import io.dbfs.fuse.libfuse.PrintedErrors;
import io.dbfs.fuse.libfuse.SessionMount;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Mounts with the kernel's protocol. */
public final class KernelMounter {
    private static final Logger LOG = LoggerFactory.getLogger(KernelMounter.class);
    private static final int MAX_THREADS = 64;
    private static final long INIT_TIMEOUT_SECONDS = 10;

    private KernelMounter() {}

    /**
     * Mounts on a prepared directory, given by its real path.
     *
     * @param operations measures the requests of the kernel
     * @param store receives what a successor needs to continue the connection
     * @throws MountException with libfuse's message if it refuses, or if the kernel is too old
     */
    public static Mount mount(
            FileSystem fileSystem, Path directory, MountOptions options, CallTimes operations, KeptStore store) {
        int descriptor = connect(directory, options, fileSystem.checksPermissions());
        SessionHandlers beginning = new SessionHandlers(options, fileSystem);
        KernelMount mount = assemble(
                new Channel(descriptor, store, List.of()), fileSystem, directory, options, operations, beginning);
        mount.start();
        try {
            Negotiation agreed = beginning.negotiated().get(INIT_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            keep(store, agreed.minor(), agreed.flags());
            if (LibC.isRoot()) {
                KernelReadAhead.raise(directory);
            }
            LOG.info("mount {}: FUSE 7.{}, flags {}", directory, agreed.minor(), Long.toHexString(agreed.flags()));
            return mount;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            mount.close();
            throw new MountException("interrupted while mounting " + directory, e);
        } catch (ExecutionException | TimeoutException e) {
            mount.close();
            throw new MountException("the kernel did not initialize the mount " + directory + ": " + e.getMessage(), e);
        }
    }

    /**
     * Adopts the connection of an earlier daemon. This finds the requests that are unfinished, and so must precede the recovery of the
     * filesystem from the same store. No request is served before {@link KernelMount#start}.
     */
    public static KernelMount adopt(
            int descriptor,
            KeptStore store,
            FileSystem fileSystem,
            Path directory,
            MountOptions options,
            CallTimes operations) {
        KeptRecord agreed = store.newest(RecordKind.NEGOTIATION).orElseThrow();
        SessionHandlers beginning = new SessionHandlers(options, fileSystem);
        beginning.resume((int) agreed.key(), agreed.owner());
        keep(store, (int) agreed.key(), agreed.owner());
        List<InheritedRequest> inherited = InheritedRequest.claim(store, new Device(descriptor));
        LOG.info("mount {}: taken over with {} unanswered requests", directory, inherited.size());
        return assemble(
                new Channel(descriptor, store, inherited), fileSystem, directory, options, operations, beginning);
    }

    /** The record stays for the life of this daemon. */
    private static void keep(KeptStore store, int minor, long flags) {
        var _ = store.add(RecordKind.NEGOTIATION, flags, minor);
    }

    private record Channel(int descriptor, KeptStore store, List<InheritedRequest> inherited) {}

    private static KernelMount assemble(
            Channel channel,
            FileSystem fileSystem,
            Path directory,
            MountOptions options,
            CallTimes operations,
            SessionHandlers beginning) {
        int descriptor = channel.descriptor();
        Device device = new Device(descriptor);
        TakenRequests taken = new TakenRequests(new ProcThreadStates(), descriptor, System::nanoTime);
        NodeIds nodes = new NodeIds(fileSystem.root());
        KilledDaemons.Mark mark = KilledDaemons.mark(directory);
        IsolatedSenders senders = new IsolatedSenders(device, mark.descriptor());
        Requests requests = new Requests(
                device,
                new ProcSignals(),
                Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("fuse-interrupts")),
                operations,
                new SplittableRandom().nextLong());
        ChangedPermissions permissions =
                new ChangedPermissions(fileSystem, () -> beginning.agreed(Negotiation.Flag.FUSE_POSIX_ACL));
        DeviceKernelCache cache = new DeviceKernelCache(
                device, channel.store().isKept() ? senders : device, beginning::agreed, nodes, requests, permissions);
        fileSystem.attach(cache);
        fileSystem.attach(taken);
        Workers workers = new Workers(
                device,
                taken,
                dispatcher(fileSystem, cache, options, beginning, requests, permissions),
                nodes,
                channel.store(),
                MAX_THREADS);
        KernelSession session = new KernelSession(descriptor, workers, cache, senders, requests, mark);
        return new KernelMount(new SessionMount(directory, session), descriptor, workers, channel.inherited());
    }

    private static int connect(Path directory, MountOptions options, boolean checksPermissions) {
        LibFuse3.Functions libfuse = LibFuse3.load();
        String words = String.join(",", options.forLibfuse(LibC.isRoot(), checksPermissions));
        PrintedErrors.Attempt<Integer> attempt =
                PrintedErrors.of(() -> libfuse.fuse_open_channel(directory.toString(), words));
        if (attempt.result() < 0) {
            throw MountException.refused(directory, attempt.words(), words);
        }
        return attempt.result();
    }

    private static Dispatcher dispatcher(
            FileSystem fileSystem,
            KernelCache cache,
            MountOptions options,
            SessionHandlers beginning,
            Requests requests,
            ChangedPermissions permissions) {
        AttributesWire wire = new AttributesWire(
                options.attributesValidNanos(), options.entryValidNanos(), new NodeIds(fileSystem.root()));
        Privileges privileges = new Privileges(fileSystem);
        Dispatcher dispatcher = new Dispatcher(requests);
        beginning.register(dispatcher);
        new NameHandlers(fileSystem, wire).register(dispatcher);
        new AttributeHandlers(fileSystem, wire, privileges, permissions).register(dispatcher);
        new FileHandlers(fileSystem, wire, privileges, cache, permissions).register(dispatcher);
        new DirectoryHandlers(fileSystem, wire, permissions).register(dispatcher);
        new XattrHandlers(fileSystem, privileges, beginning).register(dispatcher);
        new FlagHandlers(fileSystem, beginning).register(dispatcher);
        if (fileSystem.keepsLocks()) {
            new LockHandlers(fileSystem).register(dispatcher);
        }
        return dispatcher;
    }

    /**
     * The kernel's read-ahead window. It is limited to 128 KiB per mount by default, whatever is negotiated in the protocol. Root can
     * raise the limit; sequential reads then arrive as requests of 1 MiB, one of which is served while the program uses the previous
     * one.
     */
    private static final class KernelReadAhead {
        private static final Path DEVICES = Path.of("/sys/class/bdi");
        private static final int KIB = (2 * RequestMemory.MAX_DATA_BYTES) >> 10;

        private KernelReadAhead() {}

        /** Raises the limit of a mount, if permitted. */
        static void raise(Path directory) {
            MountTable.read().deviceAt(directory).ifPresent(device -> {
                try {
                    Files.writeString(
                            DEVICES.resolve(device).resolve("read_ahead_kb"),
                            String.valueOf(KIB),
                            StandardCharsets.UTF_8);
                } catch (IOException e) {
                    LOG.info("mount {}: read-ahead stays at the kernel's default ({})", directory, e.getMessage());
                }
            });
        }
    }

    /** A kernel connection opened by libfuse and served by our threads. */
    private static final class KernelSession implements KernelConnection {
        private final int descriptor;
        private final Workers workers;
        private final DeviceKernelCache cache;
        private final IsolatedSenders senders;
        private final Requests requests;
        private final KilledDaemons.Mark mark;

        KernelSession(
                int descriptor,
                Workers workers,
                DeviceKernelCache cache,
                IsolatedSenders senders,
                Requests requests,
                KilledDaemons.Mark mark) {
            this.mark = mark;
            this.descriptor = descriptor;
            this.workers = workers;
            this.cache = cache;
            this.senders = senders;
            this.requests = requests;
        }

        @Override
        public boolean awaitEnd(Duration timeout) throws InterruptedException {
            return workers.awaitEnd(timeout);
        }

        @Override
        public boolean awaitDisconnected(Duration timeout) throws InterruptedException {
            return workers.awaitDisconnected(timeout);
        }

        @Override
        public void dispose() {
            cache.close();
            senders.close();
            requests.close();
            LibC.close(descriptor);
            mark.close();
        }
    }
}
