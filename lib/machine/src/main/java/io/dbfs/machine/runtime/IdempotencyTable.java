package io.dbfs.machine.runtime;

import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Outcomes of the clients' commands, stored in the replicated state so that a retried command returns its first outcome and is
 * never applied twice, on any replica.
 *
 * <p>Each client has a low watermark: outcomes below it have expired. It follows the client's acknowledgements, and is at most
 * {@link #OUTCOMES_MAX} below the newest sequence number, which bounds the table and allows outcomes to be deleted by number,
 * without a search. A client without commands for {@link #CLIENT_TTL_MINUTES} of elapsed log time is removed.
 */
final class IdempotencyTable {
    /** Maximum number of outcomes per client. */
    static final int OUTCOMES_MAX = 1024;

    static final long CLIENT_TTL_MINUTES = 60;
    /** Maximum number of clients that one command removes; the rest follows a minute later. */
    private static final int EXPIRED_AT_ONCE_MAX = 64;

    private static final long NANOS_PER_MINUTE = TimeUnit.MINUTES.toNanos(1);

    private IdempotencyTable() {}

    static Optional<ClientRecord> client(StateReader state, Proposal<?> proposal) {
        return state.get(RuntimeKeys.client(proposal.client())).map(ClientRecord::decode);
    }

    /** The outcome of an earlier attempt of this proposal. */
    static Optional<byte[]> outcome(StateReader state, Proposal<?> proposal) {
        return state.get(RuntimeKeys.outcome(proposal.client(), proposal.sequence()));
    }

    /**
     * Stores an outcome, and removes those that the client acknowledged with this proposal.
     *
     * @param previous the client's record before this command, even if it has just been removed as idle
     */
    static void store(Transaction into, Proposal<?> proposal, Optional<ClientRecord> previous, byte[] outcome) {
        long client = proposal.client();
        long sequence = proposal.sequence();
        long minute = into.at().elapsedNanos() / NANOS_PER_MINUTE;
        long requested = Math.max(proposal.acknowledgedBelow(), sequence - OUTCOMES_MAX + 1);
        long oldFloor = previous.map(ClientRecord::floor).orElse(requested);
        long floor = Math.max(oldFloor, requested);
        long end = Math.min(floor, oldFloor + OUTCOMES_MAX);
        for (long expired = oldFloor; expired < end; expired++) {
            into.delete(RuntimeKeys.outcome(client, expired));
        }
        long newest =
                previous.map(record -> Math.max(record.newest(), sequence)).orElse(sequence);
        ClientRecord now = new ClientRecord(floor, minute, newest);
        if (previous.isEmpty() || !previous.get().equals(now)) {
            into.put(RuntimeKeys.client(client), now.encode());
        }
        storeActivity(into, client, previous, minute);
        if (sequence >= floor) {
            into.put(RuntimeKeys.outcome(client, sequence), outcome);
        }
    }

    /** Removes idle clients, at most once a minute. */
    static void expireIdleClients(Transaction into, long previousNanos) {
        long minute = into.at().elapsedNanos() / NANOS_PER_MINUTE;
        if (minute == previousNanos / NANOS_PER_MINUTE) {
            return;
        }
        List<byte[]> idle = new ArrayList<>();
        byte[] prefix = RuntimeKeys.activityPrefix();
        into.scan(prefix, prefix, (key, value) -> {
            boolean old = RuntimeKeys.numberOf(key, 0) <= minute - CLIENT_TTL_MINUTES;
            if (old) {
                idle.add(key);
            }
            return old && idle.size() < EXPIRED_AT_ONCE_MAX;
        });
        for (byte[] key : idle) {
            long client = RuntimeKeys.numberOf(key, 1);
            into.delete(key);
            into.delete(RuntimeKeys.client(client));
            into.deletePrefix(RuntimeKeys.outcomePrefix(client));
        }
    }

    private static void storeActivity(Transaction into, long client, Optional<ClientRecord> previous, long minute) {
        if (previous.isPresent() && previous.get().lastMinute() == minute) {
            return;
        }
        if (previous.isPresent()) {
            into.delete(RuntimeKeys.activity(previous.get().lastMinute(), client));
        }
        into.put(RuntimeKeys.activity(minute, client), new byte[0]);
    }
}
