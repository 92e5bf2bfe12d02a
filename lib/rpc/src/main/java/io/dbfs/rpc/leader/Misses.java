package io.dbfs.rpc.leader;

import io.dbfs.common.FsException;
import io.grpc.Status;

/** Collects why the processes that {@link GroupCalls#callOnce} tried did not serve the call. Used by one thread. */
public interface Misses {
    /** A process did not reply. */
    void failed(String address, Status failure);

    /** A process replied, but did not lead to a leader. */
    void withoutLeader(String address);

    /** Returns the failure of the call after all processes have been tried. */
    FsException failure();
}
