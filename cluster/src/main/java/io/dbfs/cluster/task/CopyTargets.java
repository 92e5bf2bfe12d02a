package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.DomainCount;
import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.cluster.member.Candidate;
import io.dbfs.cluster.member.WantedClass;
import io.dbfs.proto.DiskClass;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Decides which node may store a chunk's next replica: one in a zone without a replica, else one on a host without a replica, if such a
 * node has space.
 */
final class CopyTargets {
    private final List<Candidate> candidates;

    /** {@code candidates}: all nodes that may store new chunks. */
    CopyTargets(List<Candidate> candidates) {
        this.candidates = List.copyOf(candidates);
    }

    /**
     * Whether {@code node} may store the next replica of an under-replicated chunk.
     *
     * @param holders the nodes with a replica that counts
     * @param domains where these replicas are
     */
    boolean takesMissing(int node, Set<Integer> holders, List<FailureDomain> domains, long bytes) {
        return candidate(node)
                .filter(own -> candidates.stream()
                        .filter(other -> !holders.contains(other.nodeId()) && other.freeBytes() >= bytes)
                        .noneMatch(other ->
                                other.domain().distance(domains) > own.domain().distance(domains)))
                .isPresent();
    }

    /** Whether {@code node} may store a replica of a chunk whose replicas are in too few zones or on too few hosts. */
    boolean takesMisplaced(int node, List<FailureDomain> domains, long bytes) {
        boolean sharesHost = DomainCount.of(domains).hosts() < domains.size();
        return candidate(node)
                .filter(own -> own.freeBytes() >= bytes)
                .filter(own -> own.domain().distance(domains) > (sharesHost ? 0 : 1))
                .isPresent();
    }

    /** Whether {@code node} may store new chunks, and has space for one. */
    boolean hasRoom(int node, long bytes) {
        return candidate(node).filter(own -> own.freeBytes() >= bytes).isPresent();
    }

    /** Whether a node should leave a missing replica to a preferred one that is as far from the other replicas. */
    boolean leavesToPreferred(
            int node, DiskClass wanted, List<Integer> holders, List<FailureDomain> domains, long bytes) {
        return candidate(node)
                .filter(own -> !own.suits(wanted))
                .filter(own -> ofClass(WantedClass.ANY, holders, bytes)
                        .filter(other -> other.preference(wanted) > own.preference(wanted))
                        .anyMatch(other ->
                                other.domain().distance(domains) >= own.domain().distance(domains)))
                .isPresent();
    }

    /** Returns the nodes of a class that have room for a chunk, and no replica of it. */
    Stream<Candidate> ofClass(DiskClass wanted, List<Integer> holders, long bytes) {
        return candidates.stream()
                .filter(other ->
                        other.suits(wanted) && other.freeBytes() >= bytes && !holders.contains(other.nodeId()));
    }

    CopyTargets without(IntPredicate excluded) {
        return new CopyTargets(candidates.stream()
                .filter(candidate -> !excluded.test(candidate.nodeId()))
                .toList());
    }

    boolean hasHeadroom(int node) {
        return candidate(node).filter(Candidate::hasHeadroom).isPresent();
    }

    private Optional<Candidate> candidate(int node) {
        return candidates.stream()
                .filter(candidate -> candidate.nodeId() == node)
                .findFirst();
    }
}
