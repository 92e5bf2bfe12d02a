package io.dbfs.common.refusal;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.Refusal;

/** Maps failures to the refusals of replies, and back. */
public final class Refusals {
    private Refusals() {}

    /** A failure that the program receives. */
    public static Refusal of(Errno errno, String message) {
        return Refusal.newBuilder().setErrno(errno.code()).setMessage(message).build();
    }

    /** The refusal for an exception. */
    public static Refusal of(FsException failure) {
        String message = failure.getMessage();
        return of(failure.errno(), message == null ? "" : message);
    }

    /** Another process is the leader; {@code leader} is host:port of its API, or empty. */
    public static Refusal notLeader(String leader) {
        return Refusal.newBuilder().setNotLeader(true).setLeader(leader).build();
    }

    /** Whether the request was refused. */
    public static boolean refused(Refusal refusal) {
        return refusal.getErrno() != 0 || refusal.getNotLeader();
    }

    /**
     * Returns if the request succeeded.
     *
     * @throws FsException with the errno of the reply; EIO for an unknown number
     * @throws NotLeaderRefusal if another process is the leader
     */
    public static void check(Refusal refusal) {
        if (refusal.getNotLeader()) {
            throw new NotLeaderRefusal(refusal.getLeader());
        }
        if (refusal.getErrno() != 0) {
            throw new FsException(Errno.ofCode(refusal.getErrno()).orElse(Errno.EIO), refusal.getMessage());
        }
    }
}
