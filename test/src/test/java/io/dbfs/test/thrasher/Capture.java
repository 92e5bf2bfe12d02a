package io.dbfs.test.thrasher;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The model of a snapshot or a backup: what each workspace may look like in it. Create it before the command runs. */
final class Capture {
    private final Map<Workspace, Workspace.Mark> starts = new LinkedHashMap<>();
    private final Map<Workspace, Integer> ends = new HashMap<>();
    private final Map<Workspace, Expectation> expected = new HashMap<>();
    private Workspace.Loss loss = Workspace.Loss.UNSYNCED;

    Capture(List<Workspace> workspaces) {
        workspaces.forEach(workspace -> starts.put(workspace, workspace.mark()));
    }

    /** Records that the command has succeeded. A command that has failed may take effect until the end of the round. */
    void complete(Workspace.Loss possible) {
        loss = possible;
        starts.keySet().forEach(workspace -> ends.put(workspace, workspace.newest()));
    }

    boolean isComplete() {
        return !ends.isEmpty();
    }

    /** Fixes the acceptable states at the end of the round, when its failures are known. */
    void seal() {
        starts.forEach((workspace, start) -> expected.put(
                workspace,
                workspace.between(
                        start,
                        ends.getOrDefault(workspace, workspace.newest()),
                        Collections.max(List.of(loss, workspace.loss())))));
        starts.clear();
    }

    Expectation of(Workspace workspace) {
        return Objects.requireNonNull(expected.get(workspace));
    }

    /** Checks a tree of a snapshot, which must never change afterwards. */
    void verify(String subject, Workspace workspace, Tree observed) {
        expected.put(workspace, Expectation.oneOf(List.of(of(workspace).match(subject, observed, Set.of()))));
    }

    /** Returns the tree that {@link #verify} has seen. */
    Tree verified(Workspace workspace) {
        return of(workspace).versions().get(0);
    }
}
