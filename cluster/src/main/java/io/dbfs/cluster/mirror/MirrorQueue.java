package io.dbfs.cluster.mirror;

import io.dbfs.common.InodeId;
import io.dbfs.common.InternalInodes;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangeKind;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.MirrorLag;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The files that have changed in the other cluster since they were copied, in the order of their first change, and the position in its
 * change log up to which all are copied. Times are nanoseconds since the epoch. Thread-safe.
 */
final class MirrorQueue {
    /** No further changes are asked for beyond this. */
    private static final int FILES_MAX = 100_000;

    private static final int LISTED_MAX = 100;
    private static final long RETRY_NANOS = Duration.ofSeconds(5).toNanos();

    private final Map<InodeId, Waiting> files = new LinkedHashMap<>();
    /** Replies with changes still to be copied, and those after them. */
    private final TreeMap<Long, Reply> replies = new TreeMap<>();

    private long lastReply;
    private ChangePosition reached;
    /** The file that is being copied. It still counts as lag. */
    private Map.@Nullable Entry<InodeId, Waiting> taken;
    /** The files that a comparison has found and that are not copied yet. */
    private final Set<InodeId> differing = new HashSet<>();
    /** The files whose last attempt failed, with the reason. */
    private final Map<InodeId, String> failures = new LinkedHashMap<>();

    /**
     * A file to copy.
     *
     * @param reply number of the reply with its first change
     * @param sinceNanos time of that change
     * @param dropped whether its last change was its deletion
     */
    record Waiting(long reply, long sinceNanos, long sizeBytes, long notBeforeNanos, boolean dropped) {}

    /** @param files the number of files whose first change is in this reply */
    private record Reply(ChangePosition position, int files) {}

    /** {@code reached}: all changes before it are copied. */
    MirrorQueue(ChangePosition reached) {
        this.reached = reached;
    }

    synchronized void add(FollowReply reply) {
        lastReply++;
        replies.put(lastReply, new Reply(reply.getPosition(), 0));
        for (Change change : reply.getChangesList()) {
            if (!InternalInodes.isInternal(change.getInode())) {
                put(
                        new InodeId(change.getInode()),
                        new Waiting(
                                lastReply,
                                change.getTimeNanos(),
                                change.getSize(),
                                0,
                                change.getKind() == ChangeKind.DROPPED));
            }
        }
        // The replies about files that are queued already must not pile up during a long copy.
        if (isSettled(lastReply) && isSettled(lastReply - 1)) {
            replies.remove(lastReply - 1);
        }
        advance();
    }

    private boolean isSettled(long number) {
        Reply reply = replies.get(number);
        return reply != null && reply.files == 0;
    }

    /** Queues a file that may differ. */
    synchronized void add(InodeId inode, long sizeBytes, long nowNanos) {
        replies.computeIfAbsent(lastReply, copied -> new Reply(reached, 0));
        put(inode, new Waiting(lastReply, nowNanos, sizeBytes, 0, /* dropped= */ false));
        differing.add(inode);
    }

    private void put(InodeId inode, Waiting changed) {
        Waiting known = files.get(inode);
        if (known == null) {
            files.put(inode, changed);
            count(changed, 1);
        } else {
            files.put(
                    inode,
                    new Waiting(
                            known.reply, known.sinceNanos, changed.sizeBytes, known.notBeforeNanos, changed.dropped));
        }
    }

    private void count(Waiting file, int more) {
        replies.computeIfPresent(file.reply, (number, reply) -> new Reply(reply.position, reply.files + more));
    }

    /** Whether a comparison has found any file that is not copied yet. */
    synchronized boolean hasDifferences() {
        return !differing.isEmpty();
    }

    synchronized boolean differs(InodeId inode) {
        return differing.contains(inode);
    }

    /** Returns the position after the last change that was queued. */
    synchronized ChangePosition received() {
        return replies.isEmpty() ? reached : replies.lastEntry().getValue().position;
    }

    synchronized boolean isFull() {
        return files.size() >= FILES_MAX;
    }

    /** The next file to copy. Call {@link #copied} or {@link #failed} afterwards; changes since now queue it again. */
    synchronized Optional<Map.Entry<InodeId, Waiting>> take(long nowNanos) {
        Optional<Map.Entry<InodeId, Waiting>> next = files.entrySet().stream()
                .filter(file -> file.getValue().notBeforeNanos <= nowNanos)
                .findFirst()
                .map(file -> Map.entry(file.getKey(), file.getValue()));
        next.ifPresent(file -> files.remove(file.getKey()));
        taken = next.orElse(null);
        return next;
    }

    /** A file that was taken is copied. */
    synchronized void copied(InodeId inode, Waiting file) {
        taken = null;
        differing.remove(inode);
        failures.remove(inode);
        count(file, -1);
        advance();
    }

    /** A file that was taken could not be copied: it is tried again after the others. */
    synchronized void failed(InodeId inode, Waiting file, String reason, long nowNanos) {
        taken = null;
        failures.put(inode, reason);
        Waiting changed = files.remove(inode);
        if (changed != null) {
            count(changed, -1);
        }
        files.put(
                inode, new Waiting(file.reply, file.sinceNanos, file.sizeBytes, nowNanos + RETRY_NANOS, file.dropped));
    }

    private void advance() {
        while (!replies.isEmpty() && replies.firstEntry().getValue().files == 0) {
            reached = replies.pollFirstEntry().getValue().position;
        }
    }

    /** All changes before this position are copied. */
    synchronized ChangePosition reached() {
        return reached;
    }

    synchronized MirrorLag lag(long nowNanos) {
        Map<InodeId, Waiting> behind = new LinkedHashMap<>(files);
        if (taken != null) {
            behind.put(taken.getKey(), taken.getValue());
        }
        long oldest =
                behind.values().stream().mapToLong(Waiting::sinceNanos).min().orElse(nowNanos);
        return MirrorLag.newBuilder()
                .setFiles(behind.size())
                .setBytes(behind.values().stream().mapToLong(Waiting::sizeBytes).sum())
                .setMillis(behind.isEmpty() ? 0 : Math.max(1, (nowNanos - oldest) / 1_000_000))
                .setTrouble(failures.values().stream().findFirst().orElse(""))
                .addAllInodes(behind.keySet().stream()
                        .limit(LISTED_MAX)
                        .map(InodeId::value)
                        .toList())
                .build();
    }
}
