package io.dbfs.admin.check;

import java.util.ArrayList;
import java.util.List;

/** Collects the findings of a check. Findings beyond a limit are only counted. Not thread-safe. */
public final class Inconsistencies {
    private static final int LISTED_MAX = 100_000;

    private final List<Inconsistency> listed = new ArrayList<>();
    private long count;
    private long repaired;

    void add(String path, String problem, boolean isRepaired) {
        count++;
        repaired += isRepaired ? 1 : 0;
        if (listed.size() < LISTED_MAX) {
            listed.add(new Inconsistency(path, problem, isRepaired));
        }
    }

    void add(String path, String problem) {
        add(path, problem, /* isRepaired= */ false);
    }

    List<Inconsistency> listed() {
        return List.copyOf(listed);
    }

    long count() {
        return count;
    }

    public long left() {
        return count - repaired;
    }
}
