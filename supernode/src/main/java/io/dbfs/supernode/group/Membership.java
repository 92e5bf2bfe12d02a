package io.dbfs.supernode.group;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.ChangeSupernodesCommand;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.SupernodeRecord;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.rpc.HostPort;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds and removes members of the supernode's group. The state lists the desired members, and the leader's
 * {@link #tick} applies the changes from {@link MemberPlan} one at a time. Thread-safe, except for {@link #tick}.
 */
public final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    /** Mounts and nodes poll at least every 2 s, so they learn of the other processes before one is removed. */
    private static final Duration KNOWN_AFTER = Duration.ofSeconds(5);

    private final SupernodeState state;
    private final ReplicatedGroup group;
    private final Supplier<List<SupernodeRecord>> configured;
    private final MemberQuery query;
    private final LongSupplier nanoTime;

    /** The change that the last tick started. */
    private CompletableFuture<?> change = CompletableFuture.completedFuture(null);

    private Set<String> listed = Set.of();
    private long listedNanos;

    /** The last known list, for when the state is closed. */
    private volatile List<SupernodeRecord> last = List.of();

    /**
     * @param configured returns the initial members
     * @param nanoTime monotonic clock
     */
    public Membership(
            SupernodeState state,
            ReplicatedGroup group,
            Supplier<List<SupernodeRecord>> configured,
            MemberQuery query,
            LongSupplier nanoTime) {
        this.state = state;
        this.group = group;
        this.configured = configured;
        this.query = query;
        this.nanoTime = nanoTime;
    }

    /** All processes, as this replica knows them; before the leader has recorded the initial ones, those of the configuration. */
    public List<SupernodeRecord> list() {
        try {
            List<SupernodeRecord> recorded = state.readHere(NamesReader::supernodes);
            last = recorded.isEmpty() ? configured.get() : recorded;
        } catch (NotLeaderException closed) {
            return last.isEmpty() ? configured.get() : last;
        }
        return last;
    }

    /** The API addresses that clients should know; empty before the initial processes are recorded. */
    public static List<String> addresses(NamesReader names) {
        return names.supernodes().stream()
                .filter(supernode -> !supernode.getLeaving())
                .map(SupernodeRecord::getAddress)
                .toList();
    }

    /**
     * Adds a process and completes with whether it was already a member. Fails with ENOTCONN if it does not respond,
     * and with EINVAL if it cannot be added.
     */
    public CompletableFuture<Boolean> add(String address) {
        return wanted().thenCompose(all -> {
            HostPort.require(address);
            Optional<SupernodeRecord> known = find(all, address);
            if (known.isPresent()) {
                return known.get().getLeaving()
                        ? put(known.get().toBuilder().setLeaving(false).build()).thenApply(done -> false)
                        : CompletableFuture.completedFuture(true);
            }
            return query.ask(address)
                    .exceptionally(failure -> {
                        throw new FsException(
                                Errno.ENOTCONN,
                                address
                                        + " does not answer: start the process first, with `join: true` in its configuration file");
                    })
                    .thenCompose(status -> put(newMember(address, status)))
                    .thenApply(done -> false);
        });
    }

    private SupernodeRecord newMember(String address, SupernodeStatus status) {
        if (status.getKnownLevel() < state.featureLevel()) {
            throw new FsException(
                    Errno.EINVAL, address + " runs an earlier release, " + status.getVersion() + ": upgrade it first");
        }
        if (!status.getJoins()) {
            throw new FsException(
                    Errno.EINVAL,
                    address + " already belongs to a supernode: to add it here, start it with an empty data directory"
                            + " and `join: true` in its configuration file");
        }
        return SupernodeRecord.newBuilder()
                .setRaftAddress(status.getRaftAddress())
                .setAddress(status.getAddress())
                .build();
    }

    /**
     * Removes a process and completes with whether the removal has finished. Fails with EBUSY if it is the last one or
     * the others would lack quorum.
     */
    public CompletableFuture<Boolean> remove(String address) {
        return wanted().thenCompose(all -> {
            Optional<SupernodeRecord> found = find(all, address);
            if (found.isEmpty() || found.get().getLeaving()) {
                return CompletableFuture.completedFuture(found.isEmpty());
            }
            SupernodeRecord leaving = found.get().toBuilder().setLeaving(true).build();
            List<SupernodeRecord> others =
                    all.stream().filter(other -> !other.equals(found.get())).toList();
            if (others.stream().allMatch(SupernodeRecord::getLeaving)) {
                throw new FsException(
                        Errno.EBUSY, address + " is the only process of the supernode: add another one first");
            }
            return running(others).thenCompose(running -> {
                List<SupernodeRecord> after = all.stream()
                        .map(record -> record.equals(found.get()) ? leaving : record)
                        .toList();
                if (!MemberPlan.survives(after, group.members(), leader(), running::contains)) {
                    throw new FsException(
                            Errno.EBUSY,
                            "removing " + address + " would lose quorum: " + silent(others, running)
                                    + " does not answer");
                }
                return put(leaving).thenApply(done -> false);
            });
        });
    }

    private static String silent(List<SupernodeRecord> others, Set<String> running) {
        return others.stream()
                .filter(other -> !running.contains(other.getRaftAddress()))
                .map(SupernodeRecord::getAddress)
                .collect(Collectors.joining(", "));
    }

    private static Optional<SupernodeRecord> find(List<SupernodeRecord> all, String address) {
        return all.stream()
                .filter(supernode -> supernode.getAddress().equals(address))
                .findFirst();
    }

    /** The records on the leader, which adds the initial ones if there are none yet. */
    private CompletableFuture<List<SupernodeRecord>> wanted() {
        return state.read(NamesReader::supernodes).thenCompose(all -> {
            if (!all.isEmpty()) {
                return CompletableFuture.completedFuture(all);
            }
            if (state.featureLevel() < FeatureLevel.LOCAL_DECISIONS) {
                throw new FsException(
                        Errno.EOPNOTSUPP,
                        "supernode membership can be changed only after the upgrade from the previous release is"
                                + " finalized (dbfs upgrade finalize)");
            }
            return recordInitial().thenCompose(done -> state.read(NamesReader::supernodes));
        });
    }

    private CompletableFuture<Void> recordInitial() {
        return state.changeSupernodes(ChangeSupernodesCommand.newBuilder()
                .addAllPut(configured.get())
                .setInitial(true)
                .build());
    }

    private CompletableFuture<Void> put(SupernodeRecord record) {
        return state.changeSupernodes(
                ChangeSupernodesCommand.newBuilder().addPut(record).build());
    }

    /** Returns the Raft addresses of the participating processes that respond, including this one. */
    private CompletableFuture<Set<String>> running(List<SupernodeRecord> supernodes) {
        Set<String> running = ConcurrentHashMap.newKeySet();
        running.add(leader());
        return CompletableFuture.allOf(supernodes.stream()
                        .filter(supernode -> !supernode.getRaftAddress().equals(leader()))
                        .map(supernode -> query.ask(supernode.getAddress()).handle((status, failure) -> {
                            if (failure == null && status.getReplica().getState() == ReplicaState.REPLICA_RUNNING) {
                                running.add(supernode.getRaftAddress());
                            }
                            return null;
                        }))
                        .toArray(CompletableFuture[]::new))
                .thenApply(all -> running);
    }

    private String leader() {
        return group.leadership().leaderRaftAddress();
    }

    /** Begins the next change, if this process leads and one is due; called about once a second. */
    public void tick() {
        if (!group.leadership().leads()) {
            listed = Set.of();
            return;
        }
        if (!change.isDone() || state.featureLevel() < FeatureLevel.LOCAL_DECISIONS) {
            return;
        }
        change = next(state.readHere(NamesReader::supernodes)).exceptionally(failure -> {
            Throwable cause = failure.getCause() == null ? failure : failure.getCause();
            if (!(cause instanceof NotLeaderException)) {
                // Otherwise the next leader continues the change.
                LOG.warn("a supernode membership change failed and will be retried: {}", cause.getMessage());
            }
            return null;
        });
    }

    private CompletableFuture<Void> next(List<SupernodeRecord> wanted) {
        if (wanted.isEmpty()) {
            return recordInitial();
        }
        List<Member> members = group.members();
        List<String> gone = wanted.stream()
                .filter(SupernodeRecord::getLeaving)
                .map(SupernodeRecord::getRaftAddress)
                .filter(address -> members.stream()
                        .noneMatch(member -> member.raftAddress().equals(address)))
                .toList();
        if (!gone.isEmpty()) {
            return state.changeSupernodes(
                    ChangeSupernodesCommand.newBuilder().addAllForget(gone).build());
        }
        List<SupernodeRecord> due = isKnown(wanted)
                ? wanted
                : wanted.stream()
                        .map(record -> record.toBuilder().setLeaving(false).build())
                        .toList();
        if (MemberPlan.next(due, members, leader(), address -> true).isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        Set<String> behind = group.learnersBehind();
        return running(due)
                .thenCompose(running -> MemberPlan.next(
                                due,
                                members,
                                leader(),
                                address -> running.contains(address) && !behind.contains(address))
                        .map(this::apply)
                        .orElseGet(() -> CompletableFuture.completedFuture(null)));
    }

    /** Whether clients have had the time to learn all addresses. */
    private boolean isKnown(List<SupernodeRecord> wanted) {
        Set<String> now =
                wanted.stream().map(SupernodeRecord::getAddress).collect(Collectors.toCollection(HashSet::new));
        if (!now.equals(listed)) {
            listed = now;
            listedNanos = nanoTime.getAsLong();
        }
        return nanoTime.getAsLong() - listedNanos >= KNOWN_AFTER.toNanos();
    }

    private CompletableFuture<Void> apply(List<Member> members) {
        LOG.info("changing supernode membership to: {}", describe(members));
        return group.setMembers(members);
    }

    private String describe(List<Member> members) {
        return members.stream()
                .map(member -> apiAddress(member.raftAddress()) + (member.votes() ? "" : " (learner)"))
                .collect(Collectors.joining(", "));
    }

    /** The API address of a member; empty if it is unknown. */
    public String apiAddress(String raftAddress) {
        return list().stream()
                .filter(supernode -> supernode.getRaftAddress().equals(raftAddress))
                .map(SupernodeRecord::getAddress)
                .findFirst()
                .orElse("");
    }
}
