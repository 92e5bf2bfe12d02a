package io.dbfs.test.history;

import io.dbfs.proto.WatchReply;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A planted mistake: the mount acknowledges one invalidation of names without applying it. */
final class MissedInvalidations extends MessageInterceptor {
    /** Late enough for the cache to be filled. */
    private static final int MISSED = 10;

    private final AtomicInteger invalidations = new AtomicInteger();

    @Override
    protected Optional<Object> receive(Object request, Object received) {
        return Optional.of(received instanceof WatchReply reply && reply.getEntriesCount() > 0 && invalidations.incrementAndGet() == MISSED
                ? reply.toBuilder().clearEntries().clearInodes().build() : received);
    }
}
