package io.dbfs.rpc.leader;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.rpc.TransportFailures;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the failures of contacting each supernode process, to distinguish a process that is down, an address of another kind
 * of server, and a supernode without a majority. Not thread-safe.
 */
public final class SupernodeContact implements Misses {
    private final List<String> unreachable = new ArrayList<>();
    private final List<String> strangers = new ArrayList<>();
    private final List<String> leaderless = new ArrayList<>();
    private final List<String> foreign = new ArrayList<>();
    private boolean failed;

    @Override
    public void failed(String address, Status failure) {
        if (failure.getCode() == Status.Code.FAILED_PRECONDITION) {
            foreign.add(address + ": " + failure.getDescription());
        } else if (isAnswer(failure.getCode())) {
            strangers.add(address);
        } else {
            unreachable.add(address + " (" + TransportFailures.reason(failure) + ")");
        }
    }

    @Override
    public void withoutLeader(String address) {
        leaderless.add(address);
    }

    /** Whether the call has failed because no process served it. */
    public boolean hasFailed() {
        return failed;
    }

    /** Whether any supernode process answered, even though there is no leader. */
    public boolean isReached() {
        return !leaderless.isEmpty();
    }

    /** Whether only supernode processes of another system answered. */
    boolean isForeign() {
        return !foreign.isEmpty() && leaderless.isEmpty();
    }

    @Override
    public FsException failure() {
        failed = true;
        return new FsException(isForeign() ? Errno.EXDEV : Errno.ENOTCONN, explain());
    }

    /** One line with the problem, the addresses, and what to check. */
    public String explain() {
        if (isForeign()) {
            return "supernode " + foreign.get(0);
        }
        String rest = unreachable.isEmpty() ? "" : "; not reached: " + String.join(", ", unreachable);
        if (!leaderless.isEmpty()) {
            return "the supernode has no leader: " + String.join(", ", leaderless)
                    + " answered, but quorum requires that a majority of its processes are running and can reach"
                    + " each other" + rest;
        }
        if (!strangers.isEmpty()) {
            return "no supernode is at " + String.join(", ", strangers)
                    + ": another server answered, such as a storage node; give the address of a supernode's API" + rest;
        }
        return "supernode cannot be reached: " + String.join(", ", unreachable)
                + "; check that it is running and that the address is correct";
    }

    /** Other codes come from the network or a proxy, not from a server. */
    private static boolean isAnswer(Status.Code code) {
        return code != Status.Code.UNAVAILABLE
                && code != Status.Code.DEADLINE_EXCEEDED
                && code != Status.Code.CANCELLED;
    }
}
