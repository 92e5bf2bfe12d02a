package io.dbfs.rpc.leader;

import java.util.Collection;
import java.util.function.Function;

/** Locates a leader among the processes that a function names. */
final class CandidateLocator extends FollowedLeader {
    private final Function<String, Collection<String>> candidates;

    /** @param candidates is given the cached leader, which may be empty, and returns the processes to try in order */
    CandidateLocator(Function<String, Collection<String>> candidates) {
        super("", System::nanoTime);
        this.candidates = candidates;
    }

    @Override
    public Collection<String> candidates(long deadlineNanos) {
        return candidates.apply(current());
    }

    @Override
    public String locate(long deadlineNanos) {
        return candidates(deadlineNanos).stream().findFirst().orElse("");
    }

    @Override
    String after(String server) {
        return "";
    }
}
