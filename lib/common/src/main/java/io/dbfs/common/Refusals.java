package io.dbfs.common;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.Refused;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/** Maps failures to the refusals of replies, and back. */
public final class Refusals {
    /** Ends the message for a revoked key. It must not change: earlier servers and hosts have no other indication. */
    public static final String REVOKED_KEY = "was revoked (expected: a new key)";

    /** The getter of each reply class. Unlike protobuf's reflection, it loads no descriptors, which would slow down short commands. */
    private static final ClassValue<MethodHandle> GETTERS = new ClassValue<>() {
        @Override
        protected MethodHandle computeValue(Class<?> reply) {
            try {
                return MethodHandles.publicLookup()
                        .findVirtual(reply, "getRefusal", MethodType.methodType(Refusal.class))
                        .asType(MethodType.methodType(Refusal.class, Object.class));
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException(reply.getName() + " has no refusal", e);
            }
        }
    };

    private Refusals() {}

    /** Returns the refusal of a reply; it is empty if the request succeeded. */
    public static Refusal in(Object reply) {
        try {
            return (Refusal) GETTERS.get(reply.getClass()).invokeExact(reply);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("a getter threw a checked exception", e);
        }
    }

    /** Returns a reply of the prototype's type that has only this refusal, which is field 1 of every reply. */
    @SuppressWarnings("unchecked") // The parser of a message returns messages of its type.
    public static <R extends MessageLite> R reply(R prototype, Refusal refusal) {
        try {
            return (R) prototype.getParserForType().parseFrom(encoded(refusal));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(prototype.getClass().getName() + " has no refusal", e);
        }
    }

    /** Returns the encoding of any reply that has only this refusal. */
    public static byte[] encoded(Refusal refusal) {
        return Refused.newBuilder().setRefusal(refusal).build().toByteArray();
    }

    /** A failure that the program receives. */
    public static Refusal of(Errno errno, String message) {
        return Refusal.newBuilder().setErrno(errno.code()).setMessage(message).build();
    }

    /** The refusal for an exception. */
    public static Refusal of(FsException failure) {
        String message = failure.getMessage();
        Refusal refusal = of(failure.errno(), message == null ? "" : message);
        return failure.isRevokedKey() ? refusal.toBuilder().setRevokedKey(true).build() : refusal;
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
     * Fails unless the request succeeded.
     *
     * @throws FsException with the errno of the reply; EIO for an unknown number
     * @throws NotLeaderRefusal if another process is the leader
     */
    public static void check(Refusal refusal) {
        if (refusal.getNotLeader()) {
            throw new NotLeaderRefusal(refusal.getLeader());
        }
        if (refusal.getErrno() == Errno.EACCES.code()
                && (refusal.getRevokedKey() || refusal.getMessage().endsWith(REVOKED_KEY))) {
            throw FsException.revokedKey(refusal.getMessage());
        }
        if (refusal.getErrno() != 0) {
            throw new FsException(Errno.ofCode(refusal.getErrno()).orElse(Errno.EIO), refusal.getMessage());
        }
    }
}
