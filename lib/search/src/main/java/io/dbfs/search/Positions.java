package io.dbfs.search;

import io.dbfs.proto.ChangePosition;
import io.dbfs.rpc.leader.GroupLogs;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The position of an index in each group's change log. Immutable.
 *
 * <p>A cluster without a position is followed from the time at which the build started.
 */
final class Positions {
    /** A pseudo-group whose index is the {@link Failovers#count} that is accounted for. Earlier releases can parse this form. */
    static final int FAILOVERS = -1;

    private static final String SINCE = "since";

    private final long sinceNanos;
    private final Map<Integer, ChangePosition> byGroup;

    private Positions(long sinceNanos, Map<Integer, ChangePosition> byGroup) {
        this.sinceNanos = sinceNanos;
        this.byGroup = Map.copyOf(byGroup);
    }

    /** Returns the positions of an index whose build starts at this time, in nanoseconds since the epoch. */
    static Positions since(long nanos, ChangePosition names) {
        return new Positions(nanos, Map.of(GroupLogs.NAMES, names));
    }

    long sinceNanos() {
        return sinceNanos;
    }

    /** Parses the result of {@link #toText}. */
    static Positions parse(Map<String, String> text) {
        Map<Integer, ChangePosition> all = new HashMap<>();
        all.put(FAILOVERS, ChangePosition.getDefaultInstance());
        text.forEach((group, position) -> {
            if (group.equals(SINCE)) {
                return;
            }
            String[] parts = position.split("/", 2);
            all.put(
                    Integer.valueOf(group),
                    ChangePosition.newBuilder()
                            .setLogId(Long.parseUnsignedLong(parts[0], 16))
                            .setIndex(Long.parseLong(parts[1]))
                            .build());
        });
        return new Positions(Long.parseLong(text.get(SINCE)), all);
    }

    Map<String, String> toText() {
        Map<String, String> text = new HashMap<>();
        text.put(SINCE, Long.toString(sinceNanos));
        byGroup.forEach((group, position) ->
                text.put(Integer.toString(group), Long.toHexString(position.getLogId()) + "/" + position.getIndex()));
        return text;
    }

    Positions with(Map<Integer, ChangePosition> newer) {
        Map<Integer, ChangePosition> all = new HashMap<>(byGroup);
        all.putAll(newer);
        return new Positions(sinceNanos, all);
    }

    /** Returns the position for a cluster or for {@link GroupLogs#NAMES}, if it is known. */
    Optional<ChangePosition> of(int group) {
        return Optional.ofNullable(byGroup.get(group));
    }

    Positions withFailovers(long count) {
        return with(
                Map.of(FAILOVERS, ChangePosition.newBuilder().setIndex(count).build()));
    }

    boolean includes(int group, long index) {
        return of(group).filter(position -> position.getIndex() >= index).isPresent();
    }
}
