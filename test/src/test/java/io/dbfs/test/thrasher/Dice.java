package io.dbfs.test.thrasher;

import io.dbfs.test.harness.Await;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Random choices. Each takes one number from the seed, so later choices do not depend on the number of alternatives. */
final class Dice {
    private final SplittableRandom random;

    Dice(long seed) {
        random = new SplittableRandom(seed);
    }

    long seed() {
        return random.nextLong();
    }

    Dice split() {
        return new Dice(seed());
    }

    /** Both bounds are inclusive. */
    int between(int least, int most) {
        return least + Math.floorMod(seed(), most - least + 1);
    }

    boolean oneIn(int count) {
        return between(1, count) == 1;
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(between(0, choices.size() - 1));
    }

    /** Lets a random time pass. This sets the pace of the workload and the faults, and never waits for a result. */
    void idle(int leastMillis, int mostMillis) {
        Await.timePassesUntil(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(between(leastMillis, mostMillis)));
    }
}
