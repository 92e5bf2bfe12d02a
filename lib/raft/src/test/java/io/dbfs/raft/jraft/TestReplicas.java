package io.dbfs.raft.jraft;

import com.google.protobuf.BytesValue;
import io.dbfs.common.FileTrees;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.StateView;
import io.dbfs.raft.DurableKvStore;
import io.dbfs.raft.backup.BackupReader;
import io.dbfs.raft.jraft.peer.VoteGate;
import io.dbfs.raft.rocksdb.RocksKvStore;
import io.dbfs.raft.rocksdb.RocksOptions;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.wire.WireServer;
import io.dbfs.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** Replicas of one group in this process, on loopback, which can be stopped and started individually. */
public final class TestReplicas implements AutoCloseable {
    static final Duration DEADLINE = Duration.ofSeconds(20);
    static final Duration ELECTION_TIMEOUT = Duration.ofMillis(400);
    private static final long POLL_NANOS = 2_000_000;

    /** How far the wall clock is ahead of the monotonic one, as after a suspend. */
    volatile Duration suspended = Duration.ZERO;

    /** The policy of the replicas that start from now on. */
    RaftSnapshotPolicy snapshots = RaftSnapshotPolicy.DEFAULT;

    /** The monotonic clock of the replicas. JRaft's timers do not use it. */
    volatile LongSupplier nanoTime = System::nanoTime;

    private final JRaftGroups groups = new JRaftGroups(() -> Instant.now().plus(suspended), () -> nanoTime.getAsLong());
    private final Path root;
    private final StateMachine machine;
    private final ReadMode reads;
    private final Duration electionTimeout;
    private final List<Member> founders = new ArrayList<>();
    private final Map<String, ReplicatedGroup> running = new TreeMap<>();
    /** Also modified by the threads that reopen a replica. */
    private final Map<String, DurableKvStore> stores = new ConcurrentSkipListMap<>();

    private final Map<String, String> fatal = new ConcurrentSkipListMap<>();
    private final DiskFaults faults = new DiskFaults();
    private final Map<String, WireServer> wires = new TreeMap<>();
    private final Map<String, MeteredLink> links = new TreeMap<>();

    TestReplicas(Path root, int founders, StateMachine machine, ReadMode reads) throws IOException {
        this(root, founders, machine, reads, ELECTION_TIMEOUT);
    }

    TestReplicas(Path root, int founders, StateMachine machine, ReadMode reads, Duration electionTimeout)
            throws IOException {
        this.root = root;
        this.machine = machine;
        this.reads = reads;
        this.electionTimeout = electionTimeout;
        for (int i = 0; i < founders; i++) {
            this.founders.add(new Member(freeAddress(), true));
        }
        for (Member founder : this.founders) {
            start(founder.raftAddress());
        }
    }

    public static String freeAddress() throws IOException {
        return TestPorts.nextLoopback();
    }

    void start(String address) throws IOException {
        startAs(address, founders);
    }

    /** Starts a replica that waits to be added. */
    void startEmpty(String address) throws IOException {
        startAs(address, List.of());
    }

    /** Puts a link in front of a replica that has not started yet. The caller closes it. */
    MeteredLink meter(String address) throws IOException {
        MeteredLink link = new MeteredLink(
                HostPort.parse(address).resolve(), HostPort.parse(freeAddress()).resolve());
        links.put(address, link);
        return link;
    }

    void stop(String address) {
        ReplicatedGroup group = running.remove(address);
        stores.remove(address);
        if (group != null) {
            group.close();
        }
        WireServer wire = wires.remove(address);
        if (wire != null) {
            wire.close();
        }
    }

    /** A leader that is closed asks a follower to take over, which a crashed one cannot. The followers miss that here. */
    void stopWithoutHandover(String leader) {
        List<String> others =
                addresses().stream().filter(other -> !other.equals(leader)).toList();
        others.forEach(other -> VoteGate.close("test", other));
        try {
            stop(leader);
        } finally {
            others.forEach(other -> VoteGate.open("test", other));
        }
    }

    ReplicatedGroup group(String address) {
        ReplicatedGroup group = running.get(address);
        if (group == null) {
            throw new IllegalStateException(address + " is not running");
        }
        return group;
    }

    DurableKvStore store(String address) {
        DurableKvStore store = stores.get(address);
        if (store == null) {
            throw new IllegalStateException(address + " is not running");
        }
        return store;
    }

    List<String> addresses() {
        return List.copyOf(running.keySet());
    }

    /** Makes a stopped replica's state older than its log, like a crash that loses unflushed writes. */
    void replaceState(String address, Path checkpoint) throws IOException {
        Path state = directory(address).resolve("state");
        FileTrees.delete(state);
        try (DurableKvStore store = RocksKvStore.open(state, RocksOptions.defaults(), damage -> {})) {
            store.restore(checkpoint);
        }
    }

    /** Whether the stopped or running replica's state was replaced by a snapshot. */
    boolean wasRestored(String address) {
        Path state = directory(address).resolve("state");
        return Files.exists(state.resolve("state-2")) || Files.notExists(state.resolve("state-1"));
    }

    /** Prepares the empty directory of a replica that has lost all data. */
    void replaceLost(String address) throws IOException {
        Path directory = directory(address);
        LostReplica.replace(GroupConfig.of("test", address, founders, directory), directory.resolve("state"));
    }

    void loseState(String address) throws IOException {
        FileTrees.delete(directory(address).resolve("state"));
    }

    /** The disk faults of the replicas. */
    long appliedIndex(String address) {
        try (StateView view = group(address).view(KvStore.NEWEST)) {
            return view.index();
        }
    }

    /** The synced writes to the logs of all replicas. */
    long logWrites() {
        return groups.times().logWrites().count();
    }

    DiskFaults faults() {
        return faults;
    }

    /** Why a replica requested the end of its process; empty if it did not. */
    String fatal(String address) {
        return fatal.getOrDefault(address, "");
    }

    String awaitLeader() {
        return await(
                "a leader",
                () -> running.entrySet().stream()
                        .filter(entry -> entry.getValue().leadership().leads())
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(""));
    }

    /** Proposes to the current leader, and retries until there is an outcome. */
    byte[] propose(Proposal<BytesValue> proposal) {
        byte[][] outcome = new byte[1][];
        await("an outcome", () -> {
            String leader = awaitLeader();
            try {
                outcome[0] = group(leader)
                        .propose(proposal)
                        .get(DEADLINE.toSeconds(), TimeUnit.SECONDS)
                        .getValue()
                        .toByteArray();
                return leader;
            } catch (ExecutionException e) {
                return "";
            }
        });
        return outcome[0];
    }

    /** Waits until every running replica has applied the same entries, and returns the digest of their common state. */
    String awaitSameDigest() {
        await("the same applied index everywhere", () -> {
            long[] indexes = addresses().stream()
                    .mapToLong(this::appliedIndex)
                    .distinct()
                    .toArray();
            return indexes.length == 1 ? "same" : "";
        });
        List<String> digests = addresses().stream().map(this::digest).distinct().toList();
        if (digests.size() != 1) {
            throw new AssertionError("the replicas' states differ: " + digests);
        }
        return digests.get(0);
    }

    String digest(String address) {
        try (StateView view = group(address).view(KvStore.NEWEST)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            view.scan(new byte[0], new byte[0], (key, value) -> {
                digest.update((byte) key.length);
                digest.update(key);
                digest.update((byte) value.length);
                digest.update(value);
                return true;
            });
            return view.index() + ":" + HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    /** Waits for a condition that returns a text, empty while it does not hold. */
    public static String await(String what, Callable<String> condition) {
        long end = System.nanoTime() + DEADLINE.toNanos();
        while (System.nanoTime() < end) {
            try {
                String found = condition.call();
                if (!found.isEmpty()) {
                    return found;
                }
            } catch (Exception e) {
                throw new AssertionError("while waiting for " + what, e);
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        throw new AssertionError("no " + what + " within " + DEADLINE);
    }

    @Override
    public void close() {
        for (String address : addresses()) {
            stop(address);
        }
        groups.close();
    }

    void startAs(String address, List<Member> initialMembers) throws IOException {
        Path directory = Files.createDirectories(directory(address));
        GroupConfig config = GroupConfig.of("test", address, initialMembers, directory)
                .withElectionTimeout(electionTimeout)
                .withReads(reads)
                .withSnapshots(snapshots);
        MeteredLink link = links.get(address);
        WireServer wire =
                WireServer.start(link == null ? HostPort.parse(address).resolve() : link.server(), List.of());
        wires.put(address, wire);
        try {
            running.put(address, groups.open(spec(address, config), wire));
        } catch (IOException e) {
            wires.remove(address);
            wire.close();
            throw e;
        }
    }

    /** Brings a stopped replica without data back from a backup; returns whether it has the state now. */
    boolean restore(String address, Path backup) throws IOException {
        GroupConfig config = GroupConfig.of("test", address, founders, directory(address));
        try (BackupReader reader = BackupReader.open(backup, "test", bytes -> {})) {
            return RestoredReplica.create(spec(address, config), reader);
        }
    }

    private ReplicaSpec spec(String address, GroupConfig config) {
        Path directory = config.directory();
        return new ReplicaSpec(
                config,
                machine,
                directory.resolve("state"),
                (state, damaged) -> {
                    DurableKvStore store =
                            faults.wrap(address, RocksKvStore.open(state, RocksOptions.defaults(), damaged));
                    stores.put(address, store);
                    return store;
                },
                () -> faults.usableBytes(address, directory),
                level -> {},
                line -> fatal.put(address, line));
    }

    Path directory(String address) {
        return root.resolve(address.replace(':', '-'));
    }
}
