package io.dbfs.test.history;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/** What happens to a {@link FaultySystem}. */
enum Fault {
    KILL_SERVER(3),
    STOP_SERVER(2),
    PAUSE_SERVER(4),
    KILL_MOUNT(3),
    PAUSE_MOUNT(4),
    KILL_ALL(1),
    POWER_LOSS(2),
    POWER_LOSS_OF_ALL(1),
    PARTITION(4),
    ONE_WAY_PARTITION(4),
    SLOW_DISK(2),
    FULL_DISK(2),
    BROKEN_DISK(2),
    CLOCK_JUMP(5),
    FLIPPED_BITS(4);

    /** Faults that restart many processes are rare, because no calls are answered meanwhile. */
    private final int weight;

    Fault(int weight) {
        this.weight = weight;
    }

    static Fault random(RandomGenerator random) {
        List<Fault> weighted = Arrays.stream(values())
                .flatMap(fault -> Collections.nCopies(fault.weight, fault).stream())
                .toList();
        return weighted.get(random.nextInt(weighted.size()));
    }
}
