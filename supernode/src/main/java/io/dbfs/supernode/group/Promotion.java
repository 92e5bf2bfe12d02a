package io.dbfs.supernode.group;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.ReplicatedGroup.Leadership;
import io.dbfs.machine.StateView;
import io.dbfs.machine.changes.ChangeLogReader;
import io.dbfs.proto.ChangeSupernodesCommand;
import io.dbfs.proto.PromoteSupernodeReply;
import io.dbfs.proto.SupernodeRecord;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Makes this process the only member of the supernode after quorum is permanently lost. Thread-safe. */
public final class Promotion {
    /** A generous timeout for a one-member election. */
    private static final long ELECTION_SECONDS = 30;

    private final SupernodeState supernodeState;
    private final ReplicatedGroup group;
    private final Supplier<List<SupernodeRecord>> others;
    private final MemberQuery query;
    private volatile boolean running;

    /** @param others returns the other processes, as far as this one knows */
    public Promotion(
            SupernodeState supernodeState,
            ReplicatedGroup group,
            Supplier<List<SupernodeRecord>> others,
            MemberQuery query) {
        this.supernodeState = supernodeState;
        this.group = group;
        this.others = others;
        this.query = query;
    }

    /**
     * Completes when this process is the only member and leads. Fails with EBUSY if the supernode has a leader or
     * another process responds, because that process would keep running separately and its acknowledged changes would
     * be lost.
     */
    public CompletableFuture<PromoteSupernodeReply> run() {
        List<SupernodeRecord> lost = others.get();
        if (group.leadership().leads() && lost.isEmpty()) {
            return CompletableFuture.completedFuture(reply(lost));
        }
        requireNoLeader();
        if (group.members().isEmpty()) {
            throw new FsException(
                    Errno.EINVAL, "it has no supernode data: it is still waiting to be added to a supernode");
        }
        return answering(lost).thenCompose(answering -> {
            if (!answering.isEmpty()) {
                throw new FsException(
                        Errno.EBUSY,
                        String.join(", ", answering)
                                + " is responding, so quorum may still be possible; if not, stop it first, and add it again"
                                + " later with an empty data directory");
            }
            requireNoLeader();
            PromoteSupernodeReply reply = reply(lost);
            running = true;
            return group.becomeOnlyMember()
                    .thenCompose(done -> leading())
                    .thenCompose(done -> forget(lost))
                    .thenApply(done -> reply)
                    .whenComplete((done, failure) -> running = false);
        });
    }

    /**
     * Whether a promotion is in progress. Membership changes must wait until it has removed the lost processes from the
     * state.
     */
    public boolean isRunning() {
        return running;
    }

    private void requireNoLeader() {
        if (!group.leadership().leaderRaftAddress().isEmpty()) {
            throw new FsException(
                    Errno.EBUSY,
                    "the supernode has a leader, so no promotion is needed; remove lost processes with dbfs"
                            + " supernode remove");
        }
    }

    private PromoteSupernodeReply reply(List<SupernodeRecord> lost) {
        PromoteSupernodeReply.Builder reply = PromoteSupernodeReply.newBuilder();
        lost.forEach(other -> reply.addLost(other.getAddress()));
        try (StateView state = group.view(KvStore.NEWEST)) {
            ChangeLogReader.of(state).ifPresent(log -> log.lastChangeNanos().ifPresent(reply::setLastChangeNanos));
        }
        return reply.build();
    }

    private CompletableFuture<Set<String>> answering(List<SupernodeRecord> processes) {
        Set<String> answering = new ConcurrentSkipListSet<>();
        return CompletableFuture.allOf(processes.stream()
                        .map(process -> query.ask(process.getAddress()).handle((status, failure) -> {
                            if (failure == null) {
                                answering.add(process.getAddress());
                            }
                            return null;
                        }))
                        .toArray(CompletableFuture[]::new))
                .thenApply(all -> answering);
    }

    private CompletableFuture<Void> leading() {
        CompletableFuture<Void> leads = new CompletableFuture<>();
        group.addListener((Leadership now) -> {
            if (now.leads()) {
                leads.complete(null);
            }
        });
        return leads.orTimeout(ELECTION_SECONDS, TimeUnit.SECONDS);
    }

    /** Removes the lost processes from the state, so that they are not added again. */
    private CompletableFuture<Void> forget(List<SupernodeRecord> lost) {
        return supernodeState.changeSupernodes(ChangeSupernodesCommand.newBuilder()
                .addAllForget(lost.stream().map(SupernodeRecord::getRaftAddress).toList())
                .build());
    }
}
