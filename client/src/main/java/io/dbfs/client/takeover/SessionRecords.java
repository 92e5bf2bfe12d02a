package io.dbfs.client.takeover;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.codec.SessionCalls;
import io.dbfs.client.model.QuotaKinds;
import io.dbfs.client.model.SessionLease;
import io.dbfs.common.access.ExportedTree;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.proto.KeptSession;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Keeps the mount's session, so that a successor holds the same deleted files and locks. Thread-safe. */
public final class SessionRecords {
    private final KeptStore store;

    @GuardedBy("this")
    private KeptRecord record = KeptRecord.NONE;

    /** A session of an earlier daemon. {@code lockHolder} is the mount's first session, which identifies it as a holder of file locks. */
    public record Inherited(SessionLease lease, long lockHolder) {}

    public SessionRecords(KeptStore store) {
        this.store = store;
    }

    /** The session of the previous daemon, if it had one. It may have expired since. */
    public Optional<Inherited> inherited() {
        return store.newest(RecordKind.SESSION)
                .map(kept -> kept.parse(KeptSession.parser()))
                .map(session -> new Inherited(
                        new SessionLease(
                                session.getSession(),
                                Duration.ofMillis(session.getLeaseMillis()),
                                session.getSupernodesList(),
                                SessionCalls.tree(session.getTree()),
                                "",
                                QuotaKinds.NONE),
                        session.getLockHolder()));
    }

    /** Replaces the record. */
    public synchronized void keep(
            long session, long lockHolder, long leaseMillis, ExportedTree tree, List<String> supernodes) {
        KeptRecord replaced = record;
        record = store.add(
                RecordKind.SESSION,
                0,
                0,
                KeptSession.newBuilder()
                        .setSession(session)
                        .setLockHolder(lockHolder)
                        .setLeaseMillis((int) leaseMillis)
                        .setTree(SessionCalls.toProto(tree))
                        .addAllSupernodes(supernodes)
                        .build());
        replaced.release();
    }
}
