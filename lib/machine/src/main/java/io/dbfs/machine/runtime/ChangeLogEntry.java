package io.dbfs.machine.runtime;

import com.google.protobuf.ByteString;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.changes.ChangeLog;
import io.dbfs.proto.ChangeLogCommand;
import java.nio.ByteBuffer;

/** Changes how long the change log is kept. Since {@link io.dbfs.machine.FeatureLevel#LOCAL_DECISIONS}. */
public record ChangeLogEntry(long timeNanos, ChangeLogCommand command) implements LogEntry<Boolean> {
    static final byte KIND = 4;

    @Override
    public ByteBuffer encode() {
        ByteString message = command.toByteString();
        ByteBuffer out =
                ByteBuffer.allocate(1 + Long.BYTES + message.size()).put(KIND).putLong(timeNanos);
        message.copyTo(out);
        return out.flip();
    }

    static ChangeLogEntry decode(ByteBuffer in) {
        long timeNanos = in.getLong();
        return new ChangeLogEntry(timeNanos, MessageCommand.parse(ChangeLogCommand.parser(), in));
    }

    @Override
    public Boolean apply(Transaction changes, CommandProcessor processor) {
        ChangeLog.apply(changes, command);
        processor.changed();
        return true;
    }
}
