package io.dbfs.rpc.request;

import java.time.Duration;
import java.util.OptionalInt;

/**
 * One of a mount's operations, chosen at random, which stands for others like it.
 *
 * @param inode of the file or directory; 0 if it is not about one
 * @param uid of the user; empty if it is not known
 * @param operations how many it stands for, itself included
 * @param bytes that it has read or written, itself alone
 */
public record OperationSample(long inode, OptionalInt uid, double operations, long bytes, Duration duration) {
    /** The same for another number of operations. */
    public OperationSample standingFor(double number) {
        return new OperationSample(inode, uid, number, bytes, duration);
    }
}
