package io.dbfs.rpc.request;

import io.dbfs.common.LockHolder;
import java.time.Duration;
import java.util.Optional;

/**
 * An operation that has waited for longer than {@link #SLOW}.
 *
 * @param operation such as "write"
 * @param inode 0 if it is not about one
 * @param waitsFor such as "node 10.0.0.2:7500"; empty if it is not known
 * @param holder of the lock that it waits for, if it does and if that is known
 */
public record SlowWait(String operation, long inode, Duration waiting, String waitsFor, Optional<LockHolder> holder) {
    /** The threshold above which an operation is reported as slow. */
    public static final Duration SLOW = Duration.ofSeconds(1);
}
