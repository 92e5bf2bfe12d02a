package io.dbfs.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.StateView;
import io.dbfs.machine.changes.ChangeLogReader;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTables.Name;
import io.dbfs.proto.Change;
import io.dbfs.proto.NameOutcome;
import io.dbfs.testing.Seeds;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Who follows the changes from the beginning knows every name, without asking for any. */
final class PublishedChangesTest {
    private static final int OPERATIONS = 5000;

    private final NamesFixture names = new NamesFixture(FeatureLevel.NEWEST);

    @AfterEach
    void close() {
        names.close();
    }

    @Test
    void theChangesAreAllThatIsNeededToKnowEveryName() {
        long seed = Seeds.ofRun();
        System.out.println("seed " + seed);
        RandomOperations operations = new RandomOperations(new SplittableRandom(seed));
        for (int i = 0; i < OPERATIONS; i++) {
            NameOutcome outcome = names.run(operations.next());
            operations.add(outcome);
        }

        Map<Name, Long> expected = new HashMap<>();
        Map<Name, Long> followed = new HashMap<>();
        try (StateView view = names.view()) {
            NamesTables.ENTRIES.scan(view, (name, entry) -> expected.put(name, entry.getInode()) == null);
            ChangeLogReader.of(view).orElseThrow().read(0, (index, changes) -> {
                changes.forEach(change -> follow(change, followed));
                return true;
            });
        }
        assertFalse(expected.isEmpty());
        assertEquals(expected, followed, "seed " + seed);
    }

    private static void follow(Change change, Map<Name, Long> names) {
        Name name = new Name(change.getParent(), change.getName());
        switch (change.getKind()) {
            case CREATED, LINKED -> assertNull(names.put(name, change.getInode()), "the name was free");
            case UNLINKED -> assertEquals(change.getInode(), names.remove(name), "the name that is removed");
            case RENAMED -> {
                // In an exchange, the first of two changes finds the other inode at the new name.
                names.remove(new Name(change.getOldParent(), change.getOldName()), change.getInode());
                names.put(name, change.getInode());
            }
            default -> {}
        }
    }
}
