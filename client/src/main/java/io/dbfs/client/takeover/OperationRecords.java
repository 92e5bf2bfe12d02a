package io.dbfs.client.takeover;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.MessageLite;
import io.dbfs.client.codec.OperationCodec;
import io.dbfs.client.model.OperationId;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.proto.OpId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the ids of the commands that the mount sends to its Raft groups. A successor that repeats a command sends it with the same id, so
 * the group returns the first outcome. The reply is recorded too, because the group forgets it once the id is acknowledged. Thread-safe.
 */
public final class OperationRecords {
    /** The number of the supernode's group. Clusters use their ids, which are positive. */
    public static final long SUPERNODE = 0;

    private final KeptStore store;

    @GuardedBy("this")
    private final Map<Long, KeptRecord> sequences;

    /** The inherited ids that have no recorded reply, by group. */
    @GuardedBy("this")
    private final Map<Long, List<OperationId>> unanswered = new HashMap<>();

    /**
     * The state of a session's command numbering at one group.
     *
     * @param record must be given each new value of {@code next} as its key, before a command with a lower number is
     *     sent
     * @param unanswered the numbers that a successor may still send again
     */
    public record Sequence(KeptRecord record, long next, List<Long> unanswered) {
        /** The numbering of a mount without a keeper. */
        public static final Sequence UNKEPT = new Sequence(KeptRecord.NONE, 1, List.of());
    }

    public OperationRecords(KeptStore store) {
        this.store = store;
        this.sequences = store.claimNewest(RecordKind.SEQUENCE, KeptRecord::owner);
        Set<Long> answered = store.inherited(RecordKind.OUTCOME).stream()
                .map(KeptRecord::key)
                .collect(Collectors.toSet());
        for (KeptRecord operation : store.inherited(RecordKind.OPERATION)) {
            if (!answered.contains(operation.order())) {
                unanswered
                        .computeIfAbsent(operation.owner(), first -> new ArrayList<>())
                        .add(idOf(operation));
            }
        }
    }

    /** Continues a session's numbering at a group, or begins it. Called once for each session and group. */
    public synchronized Sequence sequence(long group, long session) {
        if (!store.isKept()) {
            return Sequence.UNKEPT;
        }
        KeptRecord before = sequences.get(group);
        if (before != null && before.parse(OpId.parser()).getClient() == session) {
            List<Long> numbers = unanswered.getOrDefault(group, List.of()).stream()
                    .filter(id -> id.client() == session)
                    .map(OperationId::sequence)
                    .toList();
            return new Sequence(before, before.key(), numbers);
        }
        KeptRecord record = store.add(
                RecordKind.SEQUENCE,
                group,
                1,
                OpId.newBuilder().setClient(session).build());
        sequences.put(group, record);
        if (before != null) {
            before.release();
        }
        return new Sequence(record, 1, List.of());
    }

    /** Records that a command is about to be sent. The caller releases the record; the intent holds it as well. */
    public KeptRecord sending(Intent intent, long group, long fingerprint, OperationId id) {
        return store.addEffect(intent, RecordKind.OPERATION, group, fingerprint, OperationCodec.toProto(id));
    }

    /** Records the reply to a command for the rest of the intent. */
    public void received(Intent intent, KeptRecord operation, MessageLite reply) {
        store.addEffect(intent, RecordKind.OUTCOME, 0, operation.order(), reply).release();
    }

    public static OperationId idOf(KeptRecord operation) {
        return OperationCodec.id(operation.parse(OpId.parser()));
    }
}
