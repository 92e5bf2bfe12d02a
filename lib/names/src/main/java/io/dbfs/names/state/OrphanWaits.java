package io.dbfs.names.state;

import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import io.dbfs.names.state.NamesTables.Pair;
import io.dbfs.proto.OrphanRecord;
import io.dbfs.proto.SessionRecord;
import java.util.Map;

/** Feature level 0: a record for each session that has not released an orphan. */
public final class OrphanWaits {
    private OrphanWaits() {}

    /** Makes an orphan wait for all live sessions, and returns their number. */
    static int begin(NamesTransaction transaction, InodeId inode) {
        int waiting = 0;
        for (Map.Entry<SessionId, SessionRecord> session :
                transaction.reader().sessions().entrySet()) {
            if (!session.getValue().getEnding()) {
                NamesTables.ORPHAN_WAITS.add(
                        transaction.state(), new Pair(session.getKey().value(), inode.value()));
                waiting++;
            }
        }
        return waiting;
    }

    /** Records that a session no longer has an orphan open; ignored if it did not, and at later levels. */
    public static void release(NamesTransaction transaction, SessionId session, InodeId id) {
        Pair wait = new Pair(session.value(), id.value());
        if (transaction.decidesLocally() || !NamesTables.ORPHAN_WAITS.contains(transaction.state(), wait)) {
            return;
        }
        NamesTables.ORPHAN_WAITS.remove(transaction.state(), wait);
        int waiting = transaction.reader().orphan(id).orElseThrow().getWaiting() - 1;
        if (waiting > 0) {
            NamesTables.ORPHANS.put(
                    transaction.state(),
                    id,
                    OrphanRecord.newBuilder().setWaiting(waiting).build());
        } else {
            Orphans.delete(transaction, id);
        }
    }
}
