package io.dbfs.client.model;

import io.dbfs.machine.lock.MountLocks;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link LockCommand}.
 *
 * @param ticket of a queued request
 * @param ownerHolds the owner still holds locks on the file
 * @param file the locked file's current attributes; null if the command affects several. See {@link #contents}
 * @param more more locks remain to be released: repeat the command
 * @param retry the conflicting locks are gone by now: repeat the command once
 * @param delegation the ID of the file's delegation if this mount has it, or 0
 * @param delegatedLocks the locks of the file if this command has started the delegation
 */
public record LockOutcome(
        Result result,
        long ticket,
        Lease lease,
        boolean ownerHolds,
        @Nullable ContentsAttributes file,
        boolean more,
        boolean retry,
        long delegation,
        Optional<MountLocks> delegatedLocks) {
    /**
     * The current attributes of the locked file.
     *
     * @throws IllegalStateException if the command affects several files
     */
    public ContentsAttributes contents() {
        if (file == null) {
            throw new IllegalStateException("the outcome names no file");
        }
        return file;
    }

    public enum Result {
        DONE,
        /** The range conflicts with another owner's lock, and the request does not wait. */
        BUSY,
        /** The request must be repeated, usually because a delegation is being recalled. */
        UNDECIDED,
        /** This mount has granted the lock itself. The attributes are from the start of its delegation. */
        GRANTED_HERE,
        WAITING,
        /** Nothing to cancel: the lock had been granted. */
        GRANTED_BEFORE
    }

    /** The mount's lock lease, which expires without renewal; number 0: the cluster did not report it. */
    public record Lease(long number, long lengthMillis) {}
}
