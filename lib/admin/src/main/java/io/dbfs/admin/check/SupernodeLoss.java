package io.dbfs.admin.check;

import io.dbfs.admin.connection.Replicas;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.SupernodeStatus;
import java.util.List;
import java.util.function.Predicate;

/**
 * The effect of a failure on the supernode. The component names are JSON field names: they may be added, but not
 * changed or removed.
 *
 * @param lost the addresses of the processes that would fail
 * @param voters the number of voting processes
 * @param votersLeft how many of those would still be running
 */
public record SupernodeLoss(List<String> lost, int voters, int votersLeft) {
    /** Counts the processes that the predicate selects as failed, in addition to those that are down already. */
    static SupernodeLoss of(List<SupernodeStatus> processes, Predicate<SupernodeStatus> fails) {
        // A supernode that is not replicated has no Raft address and reports no vote.
        List<SupernodeStatus> voters = processes.stream()
                .filter(process ->
                        process.getVotes() || process.getRaftAddress().isEmpty())
                .toList();
        long left = voters.stream()
                .filter(fails.negate())
                .filter(process -> process.getReplica().getState() != ReplicaState.REPLICA_UNREACHABLE
                        && !Replicas.isIdle(process.getReplica()))
                .count();
        return new SupernodeLoss(
                processes.stream()
                        .filter(fails)
                        .map(SupernodeStatus::getAddress)
                        .toList(),
                voters.size(),
                (int) left);
    }

    /** Returns whether the supernode would keep its quorum. Otherwise no file can be opened in any cluster. */
    public boolean keepsQuorum() {
        return lost.isEmpty() || votersLeft > voters / 2;
    }
}
