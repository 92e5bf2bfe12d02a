package io.dbfs.test.thrasher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The model accepts what the manual allows, and nothing else. */
final class WorkspaceTest {
    private final Workspace model = new Workspace("w");

    private static Tree tree(String a, String b) {
        return Tree.EMPTY
                .withName("a", 1)
                .withContents("a", ByteString.copyFromUtf8(a))
                .withName("b", 2)
                .withContents("b", ByteString.copyFromUtf8(b));
    }

    private static void accepts(Expectation expected, Tree observed) {
        assertEquals(observed, expected.match("w", observed, Set.of()));
    }

    private static void rejects(Expectation expected, Tree observed) {
        assertThrows(AssertionError.class, () -> expected.match("w", observed, Set.of()));
    }

    @BeforeEach
    void startWithTwoFiles() {
        model.reset(tree("old", "old"));
    }

    @Test
    void aWriteInProgressMayHaveStoredOnlyAPrefix() {
        model.attempt(tree("NEWER", "old"));
        Expectation expected = model.now(Workspace.Loss.NONE);

        Stream.of("old", "Nld", "NEWE", "NEWER").forEach(a -> accepts(expected, tree(a, "old")));
        Stream.of("", "N", "olWER", "NEWER!").forEach(a -> rejects(expected, tree(a, "old")));
    }

    @Test
    void eachKindOfLossUndoesOnlyWhatItMay() {
        model.attempt(tree("synced", "old"));
        model.syncedFile(1);
        model.attempt(tree("closed", "old"));
        model.acknowledge();

        rejects(model.now(Workspace.Loss.NONE), tree("synced", "old"));
        accepts(model.now(Workspace.Loss.UNSYNCED), tree("synced", "old"));
        rejects(model.now(Workspace.Loss.UNSYNCED), tree("old", "old"));
        accepts(model.now(Workspace.Loss.UNMIRRORED), tree("old", "old"));
        rejects(model.now(Workspace.Loss.UNMIRRORED), tree("old", ""));
    }

    @Test
    void missingNamesAndWrongHardLinksAreRejected() {
        rejects(model.now(Workspace.Loss.UNMIRRORED), tree("old", "old").without("b"));
        rejects(model.now(Workspace.Loss.UNMIRRORED), tree("old", "old").withName("b", 1));
    }

    @Test
    void aSnapshotIsOnePointInTimeDuringItsCommandAndNeverChanges() {
        Capture snapshot = new Capture(List.of(model));
        model.attempt(tree("new", "old"));
        model.attempt(tree("new", "new"));
        snapshot.complete(Workspace.Loss.NONE);
        model.attempt(tree("late", "new"));
        snapshot.seal();

        rejects(snapshot.of(model), tree("old", "new"));
        rejects(snapshot.of(model), tree("late", "new"));
        accepts(snapshot.of(model), tree("new", "new"));
        snapshot.verify("snapshot", model, tree("new", "old"));
        rejects(snapshot.of(model), tree("new", "new"));
    }
}
