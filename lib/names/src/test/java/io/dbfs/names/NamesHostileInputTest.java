package io.dbfs.names;

import io.dbfs.testing.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** No client request may cause an exception in the state machine, because that halts every replica. */
class NamesHostileInputTest {
    private static final int OPERATIONS = 20_000;

    private final long seed = Seeds.ofRun();

    @Test
    void noOperationOfAClientThrows() {
        System.out.println("seed " + seed);
        RandomOperations operations = new RandomOperations(new SplittableRandom(seed));
        try (NamesFixture names = new NamesFixture()) {
            names.openSession();
            for (int i = 0; i < OPERATIONS; i++) {
                operations.add(names.run(operations.next()));
            }
        }
    }
}
