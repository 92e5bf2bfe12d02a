package io.dbfs.rpc.leader;

import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Locates the leader of a group whose members are known, such as the supernode, by trying them in turn. */
public final class FixedLocator extends FollowedLeader {
    private final Supplier<List<String>> known;

    /** @param known returns the members as far as they are known; never none */
    public FixedLocator(Supplier<List<String>> known, LongSupplier nanoTime) {
        super(firstOf(known.get()), nanoTime);
        this.known = known;
    }

    private static String firstOf(List<String> members) {
        if (members.isEmpty()) {
            throw new IllegalArgumentException("supernode addresses: none (expected: at least one)");
        }
        return members.get(0);
    }

    @Override
    public String locate(long deadlineNanos) {
        return current();
    }

    @Override
    String after(String server) {
        List<String> members = known.get();
        int at = members.indexOf(server);
        for (int i = 1; i < members.size(); i++) {
            String next = members.get((at + i) % members.size());
            if (!isAvoided(next)) {
                return next;
            }
        }
        return members.get((at + 1) % members.size());
    }
}
