package io.dbfs.client.connection;

import io.dbfs.client.model.LockConflict;
import io.dbfs.client.model.LockEvents;
import io.dbfs.client.model.LockOutcome;
import io.dbfs.client.model.LockRenewal;
import io.dbfs.client.model.LockRequest;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.takeover.Intent;
import java.time.Duration;
import java.util.Optional;

/** Client for the locks of one cluster. Blocks and fails like {@link ContentsClient}. */
public interface LocksClient {
    /** Applies a request exactly once, however often it is sent. Only a request that waits uses the intent. */
    LockOutcome execute(Intent intent, LockRequest request);

    /** The first lock that conflicts with {@code lock}, requested by {@code owner} of mount {@code holder}. */
    Optional<LockConflict> test(long holder, InodeId inode, long owner, Lock lock);

    /** Replies to an inquiry of the cluster. Not retried after a few seconds. */
    void settled(long holder, long inquiry);

    /** Renews the lease and waits for grants and inquiries, for {@code timeout} at most. */
    LockEvents keep(LockRenewal renewal, Duration timeout);
}
