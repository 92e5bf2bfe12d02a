package io.dbfs.machine.memory;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.dbfs.machine.Command;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.Transaction;
import java.nio.ByteBuffer;
import java.util.function.BiFunction;

/** A state machine made of a function, with text or other bytes as commands and outcomes; for tests. */
public record BytesMachine(BiFunction<Transaction, ByteString, ByteString> function) implements StateMachine {
    public static Command<BytesValue> command(String text) {
        return new MessageCommand<>(BytesValue.of(ByteString.copyFromUtf8(text)), BytesValue.getDefaultInstance());
    }

    @Override
    public Command<?> decode(ByteBuffer encoded) {
        return new MessageCommand<>(
                MessageCommand.parse(BytesValue.parser(), encoded), BytesValue.getDefaultInstance());
    }

    @Override
    public <O> O decide(Transaction state, Command<O> command) {
        BytesValue given = (BytesValue) ((MessageCommand<?, ?>) command).message();
        return command.typed(BytesValue.of(function.apply(state, given.getValue())));
    }
}
