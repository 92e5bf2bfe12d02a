package io.dbfs.client;

import io.dbfs.client.model.MountIdentity.Restarts;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.MemoryImage;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.RpcCounter;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** A mount whose daemon a test can kill. It commits and ships only when it has to, so that the successor inherits the most. */
final class MortalMount implements AutoCloseable {
    private static final int MEMORY_BYTES = 24 << 20;

    private final TestSystem system;
    private final Duration shipDelay;
    final InstantTimeouts outage = new InstantTimeouts();
    final SilentNode silent = new SilentNode();
    private final RpcCounter counter = new RpcCounter();
    private final ForegroundCalls foreground = new ForegroundCalls();
    private LostReplies refusals = new LostReplies();
    private MemoryImage memory = new MemoryImage(MEMORY_BYTES);
    private KeptStore store = KeptStore.open(memory);
    private Network network = new Network();
    private Channels channels = new Channels(network, outage, refusals, silent, counter, foreground);
    private volatile TestMount daemon;

    /** Closing the channels is not enough, because they connect again. */
    private static final class Network implements ClientInterceptor {
        volatile boolean cut;

        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            return new ClientInterceptors.CheckedForwardingClientCall<>(next.newCall(method, options)) {
                @Override
                protected void checkedStart(Listener<R> listener, Metadata headers) throws StatusException {
                    if (cut) {
                        throw Status.UNAVAILABLE.asException();
                    }
                    delegate().start(listener, headers);
                }
            };
        }
    }

    MortalMount(TestSystem system, boolean leases) {
        this.system = system;
        this.shipDelay = leases ? Duration.ofHours(1) : Duration.ZERO;
        daemon = connect();
        daemon.awaitStreams();
    }

    private TestMount connect() {
        MountConfig config =
                system.config(Duration.ofHours(1), Duration.ofHours(1), Duration.ofSeconds(20), 16 << 20, shipDelay);
        LeaseClock leaseClock = new LeaseClock();
        Optional<Restarts> restarts = Optional.of(new Restarts(0, 0, Optional.empty()));
        DbfsFileSystem fileSystem = DbfsFileSystem.connect(
                config,
                channels,
                HeapBudget.ofProcess(),
                store,
                restarts,
                new MountTiming(leaseClock, TestMount.UPLOAD_TIMEOUT));
        return new TestMount(fileSystem, leaseClock, counter, foreground, channels.wire());
    }

    TestMount daemon() {
        return daemon;
    }

    /** Replaces the daemon. The old one loses its connections and its memory, which is all that others see of a crash. */
    void crash() {
        die();
        takeOver();
    }

    /** As {@link #crash}, but only the successor sees the end of the {@link #outage}. */
    void crashAndEndOutage() {
        die();
        outage.end();
        takeOver();
    }

    /** As {@link #crash}, but the cluster refuses the successor's first commit. */
    void crashAndRefuseOneCommit(Errno errno) {
        die();
        refusals = new LostReplies();
        refusals.refuseOnce("Contents/Execute", errno);
        takeOver();
    }

    /** As {@link #crash}, but the successor finds no record of this handle. */
    void crashAndLose(TestMount.Fd fd) {
        die();
        store.inherited(RecordKind.HANDLE).stream()
                .filter(record -> record.key() == fd.handle().value())
                .forEach(KeptRecord::erase);
        takeOver();
    }

    /** Kills two daemons in a row between serving a request and answering it, and returns the answer of the third. */
    <T> T crashDuring(Function<TestMount, T> request) {
        long id = store.firstNumber() + 1;
        T answer = request.apply(daemon.serving(store.begin(id)));
        Intent intent = Intent.NONE;
        for (int i = 0; i < 2; i++) {
            die();
            intent = store.resume(id);
            takeOver();
            answer = request.apply(daemon.serving(intent));
        }
        intent.end();
        return answer;
    }

    private void die() {
        network.cut = true;
        // First, because a killed daemon cannot react to its closed connections.
        memory = memory.copy();
        channels.close();
        store = KeptStore.open(memory);
        DbfsFileSystem dead = daemon.fileSystem;
        DaemonThreads.start("dead daemon", () -> {
            try {
                dead.close();
            } catch (FsException expected) {
                // It cannot reach the servers, and is only closed to end its threads.
            }
        });
    }

    private void takeOver() {
        network = new Network();
        channels = new Channels(network, outage, refusals, silent, counter, foreground);
        daemon = connect();
        daemon.fileSystem.takeOver();
        store.settle();
    }

    @Override
    public void close() {
        daemon.fileSystem.close();
    }
}
