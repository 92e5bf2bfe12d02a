package io.dbfs.test.disk;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Closer;
import com.google.protobuf.ByteString;
import io.dbfs.common.DataDirectory;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.ReplicatedGroup.Leadership;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.machine.StateView;
import io.dbfs.machine.memory.BytesMachine;
import io.dbfs.raft.jraft.GroupConfig;
import io.dbfs.raft.jraft.JRaftGroups;
import io.dbfs.raft.jraft.ReplicaSpec;
import io.dbfs.raft.rocksdb.RocksKvStore;
import io.dbfs.raft.rocksdb.RocksOptions;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.wire.WireServer;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;

/** A Raft replica on JRaft and RocksDB in a data directory. Its state is a set of numbers. */
final class DiskReplica implements AutoCloseable {
    static final String GROUP = "power";

    private final Closer resources = Closer.create();
    private final String address;
    private final ReplicatedGroup group;
    private Runnable requestLeadership = () -> {};

    DiskReplica(Path root, String address, List<Member> founders, Duration electionTimeout) throws IOException {
        this.address = address;
        try {
            DataDirectory data = DataDirectory.open(data(root), "node", GROUP);
            resources.register(data::close);
            JRaftGroups groups = new JRaftGroups(InstantSource.system(), System::nanoTime);
            resources.register(groups::close);
            WireServer wire = WireServer.start(HostPort.parse(address).resolve(), List.of());
            resources.register(wire::close);
            group = groups.open(spec(data, address, founders, electionTimeout), wire);
            resources.register(group::close);
        } catch (IOException | RuntimeException e) {
            resources.close();
            throw e;
        }
    }

    static Path data(Path root) {
        return root.resolve("lib/data");
    }

    static ReplicaSpec spec(DataDirectory data, String address, List<Member> founders, Duration electionTimeout) {
        return new ReplicaSpec(
                GroupConfig.of(GROUP, address, founders, data.resolve("raft")).withElectionTimeout(electionTimeout),
                new BytesMachine((state, key) -> {
                    state.put(key.toByteArray(), key.toByteArray());
                    return key;
                }),
                data.resolve("state"),
                (state, damaged) -> RocksKvStore.open(state, RocksOptions.defaults(), damaged),
                () -> data.path().toFile().getUsableSpace(),
                data::requireFeatureLevel,
                Assertions::fail);
    }

    static ByteString key(int number) {
        return ByteString.copyFromUtf8("number" + number);
    }

    ReplicatedGroup group() {
        return group;
    }

    /** Makes the other replica transfer leadership to this one if it leads while this one has a request. */
    void reclaimLeadershipFrom(DiskReplica other) {
        requestLeadership = () -> other.group.stepDownFor(address);
    }

    /** Waits until this replica leads, and returns its term. */
    long awaitLeadership() {
        AtomicLong term = new AtomicLong();
        Await.until("the election", () -> {
            requestLeadership.run();
            Leadership now = group.leadership();
            term.set(now.term());
            return now.leads();
        });
        return term.get();
    }

    void add(int number) {
        repeatUntilDone(
                "the commit of " + number,
                () -> group.propose(
                        Proposal.idempotent(BytesMachine.command(key(number).toStringUtf8()))));
    }

    void setVoters(String... addresses) {
        repeatUntilDone("the membership change", () -> group.setMembers(voters(addresses)));
    }

    static List<Member> voters(String... addresses) {
        return Stream.of(addresses).map(address -> new Member(address, true)).toList();
    }

    /** Requests fail until the replica is elected, and a slow disk can cause further elections. */
    private void repeatUntilDone(String what, Supplier<CompletableFuture<?>> request) {
        Await.until(what, () -> {
            requestLeadership.run();
            return request.get().handle((result, failure) -> failure == null).join();
        });
    }

    /** Waits until this replica leads, and checks that it has the numbers from 1 to {@code last}. */
    void requireNumbers(int last) {
        awaitLeadership();
        try (StateView view = group.view(KvStore.NEWEST)) {
            for (int number = 1; number <= last; number++) {
                assertTrue(view.get(key(number).toByteArray()).isPresent(), "commit " + number + " is lost");
            }
        }
    }

    @Override
    public void close() throws IOException {
        resources.close();
    }
}
