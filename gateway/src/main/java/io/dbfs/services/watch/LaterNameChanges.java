package io.dbfs.services.watch;

import io.dbfs.common.InodeId;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangeKind;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.InodeType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * The renames and removals between the position of a watch and the end of the namespace's log. The namespace knows only
 * where a directory is now; the first of these changes tells where it was at the position of the watch. Not thread-safe.
 */
final class LaterNameChanges implements AutoCloseable {

    private static final int NAMES_PER_FILE_MAX = 4;

    private final NamespaceLog log;
    private final Semaphore capacity;
    private final SharedLimit.Share filesShare;
    private final Consumer<Change> directoryChanged;

    /** In log order. This is complete, and each change holds a permit of {@link #capacity}. */
    private final Map<InodeId, Deque<Change>> directories = new HashMap<>();

    /** Only the most recent ones: a watch may omit changes to a file whose deletion it reports. */
    private final Map<InodeId, Deque<Change>> files = new LinkedHashMap<>();

    private ChangePosition end = ChangePosition.getDefaultInstance();
    private boolean isEndCurrent;
    private long followedIndex;

    /**
     * @param capacity shared by all watches of the gateway
     * @param directoryChanged receives each change of a directory once, in order, when it is first read
     */
    LaterNameChanges(
            NamespaceLog log, Semaphore capacity, SharedLimit.Share filesShare, Consumer<Change> directoryChanged) {
        this.log = log;
        this.capacity = capacity;
        this.filesShare = filesShare;
        this.directoryChanged = directoryChanged;
    }

    /** Extends the known changes to cover the next reply that the watch has received from the namespace. */
    void cover(FollowReply reply) {
        if (end.getIndex() <= followedIndex) {
            add(reply);
        } else if (end.getIndex() < reply.getPosition().getIndex()) {
            catchUp();
            // The log has no changes in between.
            end = end.getIndex() < reply.getPosition().getIndex() ? reply.getPosition() : end;
        }
        followedIndex = reply.getPosition().getIndex();
    }

    /** Extends the known changes to cover everything that has been committed. Blocks. */
    void catchUp() {
        if (!isEndCurrent) {
            // Saves the leader a long search for the last change.
            log.read(end, reply -> !add(reply).getCurrent());
        }
        long last = log.lastChange(end);
        if (last > end.getIndex()) {
            log.read(end, reply -> add(reply).getPosition().getIndex() < last);
        }
    }

    private FollowReply add(FollowReply reply) {
        for (Change change : reply.getChangesList()) {
            if (change.getType() == InodeType.DIRECTORY) {
                addDirectory(change);
            } else if (removesName(change)) {
                addFile(change);
            }
        }
        end = reply.getPosition();
        isEndCurrent = reply.getCurrent();
        return reply;
    }

    private void addDirectory(Change change) {
        if (removesName(change)) {
            if (!capacity.tryAcquire()) {
                throw WatchGap.because("too many directories have been moved or removed since then");
            }
            changesOf(directories, change).add(change);
        }
        directoryChanged.accept(change);
    }

    private void addFile(Change change) {
        Deque<Change> changes = changesOf(files, change);
        changes.add(change);
        if (changes.size() > NAMES_PER_FILE_MAX) {
            changes.remove();
        }
        while (filesShare.isExceededBy(files.size())) {
            files.remove(files.keySet().iterator().next());
        }
    }

    private static Deque<Change> changesOf(Map<InodeId, Deque<Change>> all, Change change) {
        return all.computeIfAbsent(new InodeId(change.getInode()), inode -> new ArrayDeque<>(1));
    }

    private static boolean removesName(Change change) {
        return change.getKind() == ChangeKind.RENAMED || change.getKind() == ChangeKind.UNLINKED;
    }

    /** Moves the position of the watch past a change. */
    void pass(Change change) {
        if (change.getType() == InodeType.DIRECTORY && removesName(change)) {
            Deque<Change> changes = changesOf(directories, change);
            changes.remove();
            capacity.release();
            if (changes.isEmpty()) {
                directories.remove(new InodeId(change.getInode()));
            }
        }
    }

    /** Returns the name of a directory at the position of the watch, if it has been moved or removed since. */
    Optional<NameInDirectory> formerName(InodeId directory) {
        return Optional.ofNullable(directories.get(directory))
                .map(changes -> NameInDirectory.removedBy(changes.getFirst()));
    }

    /** Returns the change that removes a directory after the position of the watch. */
    Optional<Change> removal(InodeId directory) {
        return Optional.ofNullable(directories.get(directory))
                .map(Deque::getLast)
                .filter(change -> change.getKind() == ChangeKind.UNLINKED);
    }

    /** Returns names that a file has lost at or after a time, oldest first. */
    List<NameInDirectory> formerNames(InodeId file, long sinceNanos) {
        return Optional.ofNullable(files.get(file)).stream()
                .flatMap(Deque::stream)
                .filter(change -> change.getTimeNanos() >= sinceNanos)
                .map(NameInDirectory::removedBy)
                .toList();
    }

    @Override
    public void close() {
        directories.values().forEach(changes -> capacity.release(changes.size()));
        directories.clear();
        filesShare.close();
    }
}
