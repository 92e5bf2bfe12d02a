package io.dbfs.machine;

import io.dbfs.proto.LogPosition;

/** Where in the log a group answers, for clients that record histories. */
public final class LogPositions {
    private LogPositions() {}

    /** Of a command that is being applied. */
    public static LogPosition of(ApplyContext at) {
        return LogPosition.newBuilder()
                .setIndex(at.index())
                .setCommand(at.position() + 1)
                .build();
    }

    /** Of an answer that is read from this state. */
    public static LogPosition of(StateView view) {
        return LogPosition.newBuilder().setIndex(view.index()).build();
    }
}
