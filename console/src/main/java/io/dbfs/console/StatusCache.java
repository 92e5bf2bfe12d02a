package io.dbfs.console;

import com.google.gson.JsonObject;
import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.status.StatusJson;
import io.dbfs.common.Refusals;
import io.dbfs.proto.GetStatusReply;
import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The system's status, which most pages start from, shared by all administrators' logins. Thread-safe. */
final class StatusCache {
    /** Longer than the overview's interval, so that an open overview keeps the cache filled. */
    private static final Duration AGE_MAX = Duration.ofSeconds(6);

    private final LongSupplier nanoTime;
    private volatile @Nullable Entry cached;

    /** @param json the same status; must not be modified */
    record Entry(GetStatusReply reply, JsonObject json, long readNanos) {}

    /** @param nanoTime a monotonic clock */
    StatusCache(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Asks the supernode, which checks the caller's certificate. */
    Entry refresh(AdminClient admin) {
        GetStatusReply reply = admin.status();
        Entry entry = new Entry(reply, StatusJson.tree(reply, Instant.now()), nanoTime.getAsLong());
        // Without clusters, some pages would make no call that checks the certificate.
        cached = Refusals.refused(reply.getRefusal()) || reply.getClustersCount() == 0 ? null : entry;
        return entry;
    }

    /** Checks no rights: only for pages that go on to call a server with the caller's certificate. */
    Entry recent(AdminClient admin) {
        Entry entry = cached;
        return entry != null && nanoTime.getAsLong() - entry.readNanos < AGE_MAX.toNanos() ? entry : refresh(admin);
    }

    /** As {@link #recent}, but fails without a leading supernode. */
    Entry fromLeader(AdminClient admin) {
        Entry entry = recent(admin);
        SystemAccess.requireLeader(entry.reply);
        return entry;
    }
}
