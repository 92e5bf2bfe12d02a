package io.dbfs.test.thrasher;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongToIntFunction;

/**
 * The model of one worker's directory: every version since the last check, and which of them were acknowledged and synced.
 * Thread-safe.
 */
final class Workspace {
    static final String PARENT = "/work";

    private final String name;
    private final List<Tree> versions = new ArrayList<>(List.of(Tree.EMPTY));
    private final Map<Long, Integer> syncedFiles = new HashMap<>();
    private final Set<Long> unspecified = new HashSet<>();
    private int acknowledged;
    private int syncedNames;
    private int syncedAll;
    private long lastId;
    private Loss loss = Loss.NONE;

    /** What a failure may have undone, from least to most. */
    enum Loss {
        NONE,
        UNSYNCED,
        /** The contents that were written since the last check, at which the mirror was up to date. */
        UNMIRRORED
    }

    /** The progress of the worker when a snapshot or a backup begins. It is valid until the next {@link #reset}. */
    record Mark(int acknowledged, int syncedNames, LongToIntFunction syncedContents) {}

    Workspace(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    String path() {
        return PARENT + "/" + name;
    }

    synchronized long newId() {
        return ++lastId;
    }

    synchronized Tree current() {
        return versions.get(versions.size() - 1);
    }

    /** Records the effect of a call before it is made. */
    synchronized void attempt(Tree next) {
        versions.add(next);
    }

    /** Records that all calls have returned and all files are closed. */
    synchronized void acknowledge() {
        acknowledged = versions.size() - 1;
    }

    synchronized void syncedFile(long file) {
        acknowledge();
        syncedNames = acknowledged;
        syncedFiles.put(file, acknowledged);
    }

    synchronized void syncedAll() {
        acknowledge();
        syncedNames = acknowledged;
        syncedAll = acknowledged;
        syncedFiles.clear();
    }

    synchronized void allow(Loss possible) {
        loss = possible.compareTo(loss) > 0 ? possible : loss;
    }

    /** Records that the program was told that writes to a file may be lost. */
    synchronized void allowAnyContents(long file) {
        unspecified.add(file);
    }

    synchronized Mark mark() {
        Map<Long, Integer> files = Map.copyOf(syncedFiles);
        int others = syncedAll;
        return new Mark(acknowledged, syncedNames, file -> files.getOrDefault(file, others));
    }

    /** Returns the index of the newest version. */
    synchronized int newest() {
        return versions.size() - 1;
    }

    /** Returns the acceptable states from a mark up to a version, if the given loss is possible. */
    synchronized Expectation between(Mark start, int end, Loss possible) {
        List<Tree> range = List.copyOf(versions.subList(0, end + 1));
        Set<Long> any = Set.copyOf(unspecified);
        return switch (possible) {
            case NONE -> {
                Expectation exact = new Expectation(range, start.acknowledged(), Optional.empty(), any);
                yield any.isEmpty() ? exact : exact.fileByFile();
            }
            case UNSYNCED -> new Expectation(range, start.syncedNames(), Optional.of(start.syncedContents()), any);
            case UNMIRRORED -> new Expectation(range, start.syncedNames(), Optional.of(file -> 0), any);
        };
    }

    synchronized Expectation now(Loss possible) {
        return between(mark(), newest(), possible);
    }

    /** Returns the loss that the failures since the last check may have caused. */
    synchronized Loss loss() {
        return loss;
    }

    /** Continues from a state that has been verified and is durable. */
    synchronized void reset(Tree verified) {
        versions.clear();
        versions.add(verified);
        unspecified.clear();
        loss = Loss.NONE;
        syncedAll();
    }
}
