package io.dbfs.names;

import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.state.OrphanWaits;
import io.dbfs.proto.ReleaseOrphansOperation;
import java.util.LinkedHashSet;

/** A session no longer holds these inodes open. Ignores ids that the session does not hold, which makes it idempotent. */
record ReleaseOrphans(ReleaseOrphansOperation request) implements Operation {
    @Override
    public Result apply(NamesTransaction transaction) {
        SessionId session = new SessionId(request.getSession());
        for (long inode : new LinkedHashSet<>(request.getInodesList())) {
            // Inode 0 does not exist.
            if (inode != 0) {
                OrphanWaits.release(transaction, session, new InodeId(inode));
            }
        }
        return Result.NONE;
    }
}
