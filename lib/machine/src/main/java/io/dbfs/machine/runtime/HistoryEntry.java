package io.dbfs.machine.runtime;

import com.google.protobuf.ByteString;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.history.Epochs;
import io.dbfs.machine.history.History;
import io.dbfs.proto.HistoryCommand;
import io.dbfs.proto.HistoryOutcome;
import java.nio.ByteBuffer;

/** A log entry that changes the history of snapshots. From {@link FeatureLevel#RELEASE_0_3} on. */
public record HistoryEntry(long timeNanos, HistoryCommand command) implements LogEntry<HistoryOutcome> {
    static final byte KIND = 5;

    @Override
    public ByteBuffer encode() {
        ByteString message = command.toByteString();
        ByteBuffer out =
                ByteBuffer.allocate(1 + Long.BYTES + message.size()).put(KIND).putLong(timeNanos);
        message.copyTo(out);
        return out.flip();
    }

    static HistoryEntry decode(ByteBuffer in) {
        long timeNanos = in.getLong();
        return new HistoryEntry(timeNanos, MessageCommand.parse(HistoryCommand.parser(), in));
    }

    @Override
    public HistoryOutcome apply(Transaction changes, CommandProcessor processor) {
        HistoryOutcome.Builder outcome = HistoryOutcome.newBuilder();
        switch (command.getCommandCase()) {
            case PREPARE -> {
                return outcome.setIndex(changes.at().index()).build();
            }
            case CUT -> {
                try {
                    Epochs.cut(changes, command.getCut());
                } catch (FsException refused) {
                    return outcome.setRefusal(Refusals.of(refused)).build();
                }
            }
            case FORGET -> Epochs.forget(changes, command.getForget().getEpochsList());
            case SWEEP -> processor.sweepHistory(changes);
            case COMMAND_NOT_SET -> throw new IllegalStateException("command of a newer version");
        }
        processor.changed();
        return outcome.setMore(History.summary(changes).getDeletedEpochs() > 0).build();
    }
}
