package io.dbfs.test.history;

import io.dbfs.proto.WatchReply;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A planted mistake: the mount acknowledges some invalidations of names without applying them. */
final class MissedInvalidations extends MessageInterceptor {
    /** Most misses stay invisible, because the name changes again before it is looked up. */
    private static final int MISSED_OF = 3;

    private final AtomicInteger invalidations = new AtomicInteger();

    @Override
    protected Optional<Object> receive(Object request, Object received) {
        return Optional.of(
                received instanceof WatchReply reply
                                && reply.getEntriesCount() > 0
                                && invalidations.incrementAndGet() % MISSED_OF == 0
                        ? reply.toBuilder().clearEntries().clearInodes().build()
                        : received);
    }
}
