package io.dbfs.common;

/** Identity of a mount's session, assigned by the supernode and never reused. No session has the id 0. */
public record SessionId(long value) {
    @Override
    public String toString() {
        return Long.toString(value);
    }
}
