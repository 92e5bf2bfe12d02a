package io.dbfs.machine.runtime;

import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.Transaction;
import java.util.Optional;

/** Decides the commands of one log entry, each at most once. Used by one thread. */
final class CommandProcessor {
    private final StateMachine machine;
    private final LogState before;
    private boolean decided;

    /** @param before the log state after the previous entry */
    CommandProcessor(StateMachine machine, LogState before) {
        this.machine = machine;
        this.before = before;
    }

    /** Returns whether the entry contained anything other than retries of applied commands. */
    boolean hasDecided() {
        return decided;
    }

    /** Returns the command's outcome, or for a repeated command the first one; empty if that has expired. */
    <O> Optional<O> process(Transaction changes, Proposal<O> proposal) {
        if (proposal.client() == 0) {
            return Optional.of(decide(changes, proposal));
        }
        Optional<ClientRecord> client = IdempotencyTable.client(changes, proposal);
        if (client.isPresent() && proposal.sequence() <= client.get().newest()) {
            Optional<byte[]> first = IdempotencyTable.outcome(changes, proposal);
            if (first.isPresent() || proposal.sequence() < client.get().floor()) {
                return first.map(proposal.command().outcomes()::decode);
            }
        }
        O outcome = decide(changes, proposal);
        if (machine.isFinal(outcome)) {
            IdempotencyTable.store(
                    changes, proposal, client, proposal.command().outcomes().encode(outcome));
        }
        return Optional.of(outcome);
    }

    private <O> O decide(Transaction changes, Proposal<O> proposal) {
        O outcome = machine.decide(changes, proposal.command());
        if (!decided) {
            IdempotencyTable.expireIdleClients(changes, before.elapsedNanos());
        }
        decided = true;
        return outcome;
    }

    void upgrade(Transaction changes, int previousLevel) {
        machine.upgrade(changes, previousLevel);
        decided = true;
    }

    /** Records that the entry changes the state without a command. */
    void changed() {
        decided = true;
    }

    void sweepHistory(Transaction changes) {
        machine.sweepHistory(changes);
    }
}
