package io.dbfs.test.history;

import io.dbfs.common.Refusals;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.InodeReply;
import io.dbfs.proto.JournalBatch;
import io.dbfs.proto.JournalEntry;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.LockReply;
import io.dbfs.proto.LockRequest;
import io.dbfs.proto.LockResult;
import io.dbfs.proto.LogPosition;
import io.dbfs.proto.LookupRequest;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.test.history.AnswerSource.Cached;
import io.dbfs.test.history.AnswerSource.Logged;
import io.dbfs.test.history.CallKind.Group;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Asks the servers where in their logs they answer a mount's requests, and keeps that for the one call that the mount is used for at a
 * time. Thread-safe.
 */
final class AnswerPositions extends MessageInterceptor {
    private final Map<Group, Logged> answers = new EnumMap<>(Group.class);
    /** Groups that have made the call's change. */
    private final Set<Group> changed = EnumSet.noneOf(Group.class);

    /** Whether the mount has decided the call's change under a lease, and sent it in a batch. */
    private boolean isBatched;

    /** Another call begins. */
    synchronized void begin() {
        isBatched = false;
        answers.clear();
        changed.clear();
    }

    /** Where the group's answers since {@link #begin} are from. What was not asked was cached, since an unknown index. */
    synchronized AnswerSource source(Group group) {
        Logged answer = answers.get(group);
        return answer == null ? new Cached(0) : answer;
    }

    /** Whether the group has accepted a change since {@link #begin}. */
    synchronized boolean hasChanged(Group group) {
        return changed.contains(group);
    }

    /** Returns whether the call's change was sent in a batch of a directory lease. */
    synchronized boolean isBatched() {
        return isBatched;
    }

    /** The change that was made counts, then one that was refused, then what was read. */
    private synchronized void add(Group group, LogPosition position, boolean isRefused) {
        boolean isEntry = position.getCommand() > 0;
        Logged before = answers.get(group);
        if (changed.contains(group) || (before != null && before.isEntry() && !isEntry)) {
            return;
        }
        answers.put(
                group,
                isEntry
                        ? new Logged(position.getIndex(), position.getCommand() - 1)
                        : Logged.after(position.getIndex()));
        if (isEntry && !isRefused) {
            changed.add(group);
        }
    }

    @Override
    protected Optional<Object> receive(Object request, Object reply) {
        if (reply instanceof NameOutcome outcome && outcome.hasLogPosition()) {
            add(Group.NAMES, outcome.getLogPosition(), Refusals.refused(outcome.getRefusal()));
        } else if (reply instanceof JournalReply batch && batch.hasLogPosition()) {
            add(Group.NAMES, batch.getLogPosition(), false);
        } else if (reply instanceof InodeReply found && found.hasLogPosition()) {
            add(Group.NAMES, found.getLogPosition(), false);
        } else if (reply instanceof ContentsOutcome outcome && outcome.hasLogPosition()) {
            add(Group.CONTENTS, outcome.getLogPosition(), Refusals.refused(outcome.getRefusal()));
        } else if (reply instanceof LockReply lock && lock.hasLogPosition()) {
            boolean isRefused = Refusals.refused(lock.getRefusal()) || lock.getResult() == LockResult.BUSY;
            add(Group.CONTENTS, lock.getLogPosition(), isRefused);
        }
        return Optional.of(reply);
    }

    /** Leaves out what the mount sends on its own, or besides the change of a call. */
    @Override
    protected Object send(Object request) {
        if (request instanceof LookupRequest lookup) {
            return lookup.toBuilder().setWithLogPosition(true).build();
        }
        if (request instanceof NameOperation operation && isRecorded(operation)) {
            return operation.toBuilder().setWithLogPosition(true).build();
        }
        if (request instanceof JournalBatch batch) {
            return withPositions(batch);
        }
        if (request instanceof ContentsOperation operation
                && (operation.hasAppend()
                        || operation.hasClone()
                        || operation.getCommit().getExtentsCount() > 0
                        || operation.getSetContents().hasSize())) {
            return operation.toBuilder().setWithLogPosition(true).build();
        }
        if (request instanceof LockRequest lock && lock.hasAcquire()) {
            // A delegated lock would have no position in the log.
            return lock.toBuilder()
                    .setAcquire(lock.getAcquire().toBuilder().clearDelegate())
                    .setWithLogPosition(true)
                    .build();
        }
        return request instanceof LockRequest lock && lock.hasRelease()
                ? lock.toBuilder().setWithLogPosition(true).build()
                : request;
    }

    private synchronized JournalBatch withPositions(JournalBatch batch) {
        JournalBatch.Builder marked = batch.toBuilder();
        for (JournalEntry.Builder entry : marked.getEntriesBuilderList()) {
            if (entry.hasDecided() && isRecorded(entry.getDecided().getOperation())) {
                entry.getDecidedBuilder().getOperationBuilder().setWithLogPosition(true);
                isBatched = true;
            }
        }
        return marked.build();
    }

    private static boolean isRecorded(NameOperation operation) {
        return !operation.hasTouch() && !operation.hasReleaseOrphans();
    }
}
