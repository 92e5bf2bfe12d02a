package io.dbfs.cluster.node;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.proto.Survivor;
import java.util.List;

/** Decides whether a node may become the only voter of its cluster. */
final class PromotionPolicy {
    private PromotionPolicy() {}

    /**
     * Fails with the cause and the remedy if the promotion is unnecessary, or would lose changes that another survivor has.
     *
     * @param survivors all nodes that respond, including the candidate
     */
    static void check(Survivor candidate, List<Survivor> survivors, List<Member> members) {
        if (survivors.stream().anyMatch(Survivor::getHasLeader)) {
            throw new FsException(
                    Errno.EBUSY,
                    "the cluster has a leader, so no promotion is needed; remove lost nodes with: dbfs node remove");
        }
        if (candidate.getLastIndex() == 0) {
            throw new FsException(
                    Errno.EINVAL,
                    "node " + candidate.getName()
                            + " has no usable metadata; promote another node, or restore a backup");
        }
        long voting = survivors.stream()
                .filter(node -> node.getLastIndex() != 0)
                .map(node -> Member.voter(node.getRaftAddress()))
                .distinct()
                .filter(members::contains)
                .count();
        if (2 * voting > members.stream().filter(Member::votes).count()) {
            throw new FsException(
                    Errno.EBUSY,
                    "a majority of the voters is responding; wait for the election, and check the network between them");
        }
        Survivor newest = survivors.stream().reduce(candidate, (best, node) -> isNewer(node, best) ? node : best);
        if (!newest.equals(candidate)) {
            throw new FsException(
                    Errno.EBUSY,
                    "node " + newest.getName() + " has newer metadata; run: dbfs node promote " + newest.getName());
        }
    }

    private static boolean isNewer(Survivor one, Survivor other) {
        boolean termsDecide =
                one.getLastTerm() != 0 && other.getLastTerm() != 0 && one.getLastTerm() != other.getLastTerm();
        return termsDecide ? one.getLastTerm() > other.getLastTerm() : one.getLastIndex() > other.getLastIndex();
    }
}
