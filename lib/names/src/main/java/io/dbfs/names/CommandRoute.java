package io.dbfs.names;

import com.google.protobuf.MessageLite;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.Refusal;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Describes how {@link SupernodeMachine} applies one kind of command.
 *
 * @param prototype a message of the outcome's type
 * @param handler applies a command and returns its outcome
 */
record CommandRoute(MessageLite prototype, BiFunction<Transaction, NamesCommand, MessageLite> handler) {
    /** Applies a command within a transaction, and throws {@link FsException} to refuse it. */
    @FunctionalInterface
    interface Step<O> {
        O apply(NamesTransaction transaction, NamesCommand command);
    }

    /** Routes a command whose outcome is an empty {@link NameOutcome} or a refusal. */
    static <C> CommandRoute change(Function<NamesCommand, C> body, BiConsumer<NamesTransaction, C> part) {
        return transactional(NameOutcome.getDefaultInstance(), CommandRoute::refused, (transaction, command) -> {
            part.accept(transaction, body.apply(command));
            return NameOutcome.getDefaultInstance();
        });
    }

    /** Routes a command that has its own type of outcome and is never refused. */
    static <C, O extends MessageLite> CommandRoute reply(
            Function<NamesCommand, C> body, BiFunction<NamesTransaction, C, O> part, O prototype) {
        return transactional(
                prototype,
                CommandRoute::refused,
                (transaction, command) -> part.apply(transaction, body.apply(command)));
    }

    /** Routes a command that has its own type of outcome, which can carry a refusal. */
    static <C, O extends MessageLite> CommandRoute replyOrRefusal(
            Function<NamesCommand, C> body, BiFunction<NamesTransaction, C, O> part, Function<Refusal, O> refused) {
        MessageLite prototype = refused.apply(Refusal.getDefaultInstance()).getDefaultInstanceForType();
        return transactional(
                prototype, refused, (transaction, command) -> part.apply(transaction, body.apply(command)));
    }

    /** Routes a command that manages its own transactions and has an empty outcome. */
    static CommandRoute direct(BiConsumer<Transaction, NamesCommand> part) {
        return new CommandRoute(NameOutcome.getDefaultInstance(), (state, command) -> {
            part.accept(state, command);
            return NameOutcome.getDefaultInstance();
        });
    }

    private static CommandRoute transactional(
            MessageLite prototype, Function<Refusal, ? extends MessageLite> refused, Step<MessageLite> step) {
        return new CommandRoute(
                prototype, (state, command) -> attempt(new NamesTransaction(state, 0), command, step, refused));
    }

    /** Runs a step and writes its changes, or discards them if it is refused. The first command also creates the root directory. */
    static <O> O attempt(
            NamesTransaction transaction, NamesCommand command, Step<O> step, Function<Refusal, ? extends O> refused) {
        try {
            if (!command.hasOperation() || !transaction.decidesLocally()) {
                transaction.createRoot(command.getRootOwner());
            }
            O outcome = step.apply(transaction, command);
            transaction.flush();
            return outcome;
        } catch (FsException e) {
            transaction.state().discard();
            return refused.apply(Refusals.of(e));
        }
    }

    static NameOutcome refused(Refusal refusal) {
        return NameOutcome.newBuilder().setRefusal(refusal).build();
    }
}
