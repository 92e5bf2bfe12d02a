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
 * Periodically verifies the stored state of a replica. Each member has its own time slot, because quorum could be lost
 * if two voters found damage and stopped at the same time. Used by one thread.
 */
public final class StateScrub {
    /** The default interval. */
    public static final Duration DEFAULT_INTERVAL = Duration.ofDays(14);

    private static final Logger LOG = LoggerFactory.getLogger(StateScrub.class);
    /** The length of a time slot, which allows for verifying a state, rebuilding it, and clock skew. */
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

    /**
     * Returns whether a time slot belongs to the member with this address. Each member has one slot in each interval.
     */
    static boolean isTurnOf(String address, List<Member> members, long turn, long intervalTurns) {
        List<String> addresses =
                members.stream().map(Member::raftAddress).sorted().toList();
        int place = addresses.indexOf(address);
        return place >= 0 && turn % Math.max(intervalTurns, addresses.size()) == place;
    }
}
