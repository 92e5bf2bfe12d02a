package io.dbfs.machine;

import io.dbfs.proto.LogPosition;

/** Returns the log positions of replies, for clients that record their operations for consistency checks. */
public final class LogPositions {
    private LogPositions() {}

    /** Returns the position of a command that is being applied. */
    public static LogPosition of(ApplyContext at) {
        return LogPosition.newBuilder()
                .setIndex(at.index())
                .setCommand(at.position() + 1)
                .build();
    }

    /** Returns the position of a reply that is read from this state. */
    public static LogPosition of(StateView view) {
        return LogPosition.newBuilder().setIndex(view.index()).build();
    }
}
