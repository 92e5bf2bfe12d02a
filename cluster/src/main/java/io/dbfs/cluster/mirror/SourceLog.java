package io.dbfs.cluster.mirror;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.ChangePosition;

/** Detects that the source has gone back in time, after which its versions and log positions repeat. Not thread-safe. */
final class SourceLog {
    private ChangePosition newest = ChangePosition.getDefaultInstance();

    /** Notes a position from any replica, which may lag behind the leader. */
    void saw(ChangePosition position) {
        if (newest.getIndex() != 0 && position.getLogId() != newest.getLogId()) {
            throw wentBack();
        }
        if (position.getIndex() > newest.getIndex()) {
            newest = position;
        }
    }

    /**
     * Checks the end of the log as the leader has just reported it. Releases before 0.4 report the default instance.
     *
     * @throws FsException ESTALE if it does not continue what was seen before
     */
    void require(ChangePosition end) {
        if (end.getIndex() == 0) {
            return;
        }
        if (end.getIndex() < newest.getIndex()) {
            throw wentBack();
        }
        saw(end);
    }

    private static FsException wentBack() {
        return new FsException(Errno.ESTALE, "the source has returned to an earlier state; comparing all files");
    }
}
