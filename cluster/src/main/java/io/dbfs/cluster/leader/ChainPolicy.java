package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.cluster.member.Candidate;
import io.dbfs.cluster.member.WantedClass;
import io.dbfs.proto.DiskClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Chooses the nodes for a new chunk: distinct, with enough space, in different zones and on different hosts if possible, and at random in proportion to
 * free space and idleness, so that the cluster fills evenly and no node receives all new chunks.
 */
final class ChainPolicy {
    /** Minimum weight of a busy node compared with an idle one: its load may have been a short peak. */
    private static final double BUSY_SHARE = 0.25;
    /** A node on the client's host is preferred while it has this share of the average free space. */
    private static final double NEAR_FREE_SHARE = 0.5;

    private final RandomGenerator random;
    private final DiskClass wanted;

    ChainPolicy(RandomGenerator random) {
        this(random, WantedClass.ANY);
    }

    private ChainPolicy(RandomGenerator random, DiskClass wanted) {
        this.random = random;
        this.wanted = wanted;
    }

    /** Returns a policy that prefers a disk class, but never at the cost of a failure domain. */
    ChainPolicy preferring(DiskClass diskClass) {
        return new ChainPolicy(random, diskClass);
    }

    private List<Candidate> preferred(List<Candidate> from) {
        int best = from.stream()
                .mapToInt(candidate -> candidate.preference(wanted))
                .max()
                .orElse(0);
        return from.stream()
                .filter(candidate -> candidate.preference(wanted) == best)
                .toList();
    }

    /**
     * Chooses up to {@code copies} nodes, the first replica's first; fewer if fewer have space.
     *
     * @param avoid nodes used only if there are fewer than {@code atLeast} others
     * @param nearHost preferred host of the first replica, or empty
     */
    List<Candidate> choose(
            List<Candidate> candidates, int copies, int atLeast, long bytes, Set<Integer> avoid, String nearHost) {
        List<Candidate> open = new ArrayList<>();
        List<Candidate> avoided = new ArrayList<>();
        for (Candidate candidate : candidates) {
            if (candidate.freeBytes() >= bytes) {
                (avoid.contains(candidate.nodeId()) ? avoided : open).add(candidate);
            }
        }
        List<Candidate> chain = new ArrayList<>(copies);
        takeNear(open, chain, nearHost);
        take(open, chain, copies);
        take(avoided, chain, Math.min(atLeast, copies));
        return chain;
    }

    private void takeNear(List<Candidate> open, List<Candidate> chain, String nearHost) {
        double averageFree = preferred(open).stream()
                .mapToLong(Candidate::freeBytes)
                .average()
                .orElse(0);
        List<Candidate> near = preferred(open).stream()
                .filter(candidate -> candidate.domain().host().equalsIgnoreCase(nearHost))
                .filter(candidate -> candidate.freeBytes() >= averageFree * NEAR_FREE_SHARE)
                .toList();
        if (!near.isEmpty()) {
            Candidate first = draw(near);
            open.remove(first);
            chain.add(first);
        }
    }

    private void take(List<Candidate> from, List<Candidate> chain, int copies) {
        while (chain.size() < copies && !from.isEmpty()) {
            Candidate drawn = draw(preferred(farthest(from, chain)));
            from.remove(drawn);
            chain.add(drawn);
        }
    }

    /** Candidates in zones that the chain does not use yet; if there are none, those on other hosts; otherwise all. */
    private static List<Candidate> farthest(List<Candidate> from, List<Candidate> chain) {
        List<FailureDomain> used = chain.stream().map(Candidate::domain).toList();
        int most = from.stream()
                .mapToInt(candidate -> candidate.domain().distance(used))
                .max()
                .orElse(0);
        return from.stream()
                .filter(candidate -> candidate.domain().distance(used) == most)
                .toList();
    }

    private Candidate draw(List<Candidate> from) {
        double total = from.stream().mapToDouble(ChainPolicy::weight).sum();
        double at = random.nextDouble() * total;
        for (Candidate candidate : from) {
            at -= weight(candidate);
            if (at < 0) {
                return candidate;
            }
        }
        return from.get(from.size() - 1);
    }

    private static double weight(Candidate candidate) {
        return candidate.freeBytes() * (1 - (1 - BUSY_SHARE) * candidate.busy());
    }
}
