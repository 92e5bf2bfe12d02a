package io.dbfs.support.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class FreePortsTest {
    private static final int PORTS = 500;

    @Test
    void aTemporarySystemNeverGetsThePortOfAnotherSystem() throws IOException {
        FreePorts permanent = new FreePorts(new Random(1));
        FreePorts temporary = FreePorts.temporary(new Random(2));
        Set<Integer> ports = new HashSet<>();

        for (int i = 0; i < PORTS; i++) {
            ports.add(permanent.next());
            ports.add(temporary.next());
        }

        assertEquals(2 * PORTS, ports.size());
    }
}
