package io.dbfs.raft;

import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.ReplicatedGroup.Member;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the stored state of a replica once in an interval. Each member has its own minutes for it by the clock, so that two voters do
 * not find damage, and stop, at the same time: the rest might be no majority. Used by one thread.
 */
public final class StateScrub {
    /** The default interval. */
    public static final Duration DEFAULT_INTERVAL = Duration.ofDays(14);

    private static final Logger LOG = LoggerFactory.getLogger(StateScrub.class);
    /** Enough to verify a state and to refill it, and for clocks that differ. */
    static final Duration TURN = Duration.ofMinutes(20);

    private final ReplicatedGroup group;
    private final Supplier<String> self;
    private final long intervalTurns;
    private final InstantSource clock;
    private long lastTurn;

    /**
     * Verifies {@code group}.
     *
     * @param self the replica's Raft address, which is known when {@link #tick} is called first
     * @param interval rounded down to multiples of 20 min; at least one of them for each member
     */
    public StateScrub(ReplicatedGroup group, Supplier<String> self, Duration interval, InstantSource clock) {
        this.group = group;
        this.self = self;
        this.intervalTurns = interval.dividedBy(TURN);
        this.clock = clock;
    }

    /** Verifies the state if it is this replica's turn. Called at least once a minute; may block for minutes. */
    public void tick() {
        long turn = clock.instant().getEpochSecond() / TURN.toSeconds();
        if (turn == lastTurn || !isTurnOf(self.get(), group.members(), turn, intervalTurns)) {
            return;
        }
        lastTurn = turn;
        group.verifyState();
        LOG.debug("the state of replica {} was verified", self.get());
    }

    /** Whether the member with this address verifies in this turn. Each of them has one turn in each interval, of its own. */
    static boolean isTurnOf(String address, List<Member> members, long turn, long intervalTurns) {
        List<String> addresses =
                members.stream().map(Member::raftAddress).sorted().toList();
        int place = addresses.indexOf(address);
        return place >= 0 && turn % Math.max(intervalTurns, addresses.size()) == place;
    }
}
