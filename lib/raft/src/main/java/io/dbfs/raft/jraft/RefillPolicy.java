package io.dbfs.raft.jraft;

import io.dbfs.machine.ReplicatedGroup.Member;
import java.util.List;

/** Whether a replica that has lost its log can be refilled by its group. */
final class RefillPolicy {
    private RefillPolicy() {}

    /**
     * Whether the other voters alone are a majority: then they have, or can elect, a leader with everything that was
     * acknowledged. With two voters, the other one has all data too, but cannot become leader without this replica's vote, which
     * a replica without its log must not give.
     *
     * @param members as last stored by this replica; empty if unknown: then it waits for a leader
     */
    static boolean othersSuffice(String self, List<Member> members) {
        long voters = members.stream().filter(Member::votes).count();
        long others = members.stream()
                .filter(member -> member.votes() && !member.raftAddress().equals(self))
                .count();
        return members.isEmpty() || others > voters / 2;
    }
}
