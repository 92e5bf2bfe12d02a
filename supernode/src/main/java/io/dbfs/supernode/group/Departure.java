package io.dbfs.supernode.group;

import io.dbfs.common.Refusals;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.SupernodeStatus;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that this process was removed from the group. A removed process receives no messages, not even about its
 * removal, so it polls the others while it has no leader. Thread-safe, except for {@link #tick}.
 */
public final class Departure {
    private static final Logger LOG = LoggerFactory.getLogger(Departure.class);
    /** Longer than most elections. */
    private static final long LEADERLESS_MILLIS = 3_000;
    /** The poll interval, which lets this process redirect clients to the current leader. */
    private static final int POLL_INTERVAL_TICKS = 5;

    private final Supplier<String> self;
    private final Supplier<List<String>> others;
    private final MemberQuery query;
    private final CompletableFuture<Void> removed = new CompletableFuture<>();
    private final Set<String> heardOf = new LinkedHashSet<>();
    private CompletableFuture<?> asked = CompletableFuture.completedFuture(null);
    private int ticks;
    private volatile Optional<GetStatusReply> remaining = Optional.empty();

    /**
     * @param self returns this process's Raft address
     * @param others returns the API addresses of the other processes, as far as this one knows
     */
    public Departure(Supplier<String> self, Supplier<List<String>> others, MemberQuery query) {
        this.self = self;
        this.others = others;
        this.query = query;
    }

    /** Completes, in {@link #tick}, when this process was removed: it should take no part in the group any more. */
    public CompletableFuture<Void> removed() {
        return removed;
    }

    /** The supernode's processes without this one; empty while this one may belong to them. */
    public Optional<List<SupernodeStatus>> remaining() {
        return remaining.map(GetStatusReply::getSupernodesList);
    }

    /** Called about once a second. {@code leaderlessMillis}: for how long there has been no leader; empty if there never was one. */
    public void tick(OptionalLong leaderlessMillis) {
        if (remaining.isPresent() && !removed.isDone()) {
            LOG.warn(
                    "this process was removed from the supernode and can be stopped; the supernode now consists of {}",
                    remaining().orElseThrow().stream()
                            .map(SupernodeStatus::getAddress)
                            .toList());
            removed.complete(null);
        }
        boolean silent = removed.isDone() || leaderlessMillis.orElse(LEADERLESS_MILLIS) >= LEADERLESS_MILLIS;
        if (silent && asked.isDone() && ticks++ % POLL_INTERVAL_TICKS == 0) {
            Set<String> addresses = new LinkedHashSet<>(others.get());
            synchronized (heardOf) {
                addresses.addAll(heardOf);
            }
            asked = CompletableFuture.allOf(addresses.stream()
                    .map(address -> query.status(address).handle((status, failure) -> {
                        if (failure == null) {
                            onStatus(status);
                        }
                        return null;
                    }))
                    .toArray(CompletableFuture[]::new));
        }
    }

    /** Only a leader knows for sure. */
    private void onStatus(GetStatusReply status) {
        List<SupernodeStatus> members = status.getSupernodesList();
        synchronized (heardOf) {
            members.forEach(member -> heardOf.add(member.getAddress()));
        }
        boolean without = members.stream()
                .noneMatch(member -> member.getRaftAddress().isEmpty()
                        || member.getRaftAddress().equals(self.get()));
        if (!Refusals.refused(status.getRefusal()) && without) {
            remaining = Optional.of(status);
        }
    }
}
