package io.dbfs.search;

import io.dbfs.proto.ChangePosition;
import io.dbfs.rpc.leader.GroupLogs;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How far the index is in each group's change log. Immutable.
 *
 * <p>A cluster that has told nothing yet is followed from the time on at which the index was begun.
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

    /** Of an index that is begun; nanoseconds since the epoch. */
    static Positions since(long nanos, ChangePosition names) {
        return new Positions(nanos, Map.of(GroupLogs.NAMES, names));
    }

    long sinceNanos() {
        return sinceNanos;
    }

    /** From what {@link #toText} returned. */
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

    /** Of a cluster, or of {@link GroupLogs#NAMES}; empty before anything is known of it. */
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
