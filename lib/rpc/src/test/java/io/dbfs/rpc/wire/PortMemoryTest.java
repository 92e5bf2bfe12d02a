package io.dbfs.rpc.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PortMemoryTest {
    private static final int MEMORY = 10;

    @Test
    void aPeerThatIsCutOffWhileItWaitsForMemoryWaitsNoLonger() {
        PortMemory memory = new PortMemory(MEMORY, List.of(), () -> 0);
        memory.add(MEMORY);
        assertThrows(IOException.class, () -> memory.take(1, () -> false));
        assertEquals(MEMORY, memory.bytes());
    }

    @Test
    void memoryThatIsGivenBackIsTaken() throws IOException {
        PortMemory memory = new PortMemory(MEMORY, List.of(), () -> 0);
        memory.add(MEMORY);
        memory.take(2, () -> {
            memory.give(2);
            return true;
        });
        assertEquals(MEMORY, memory.bytes());
    }
}
