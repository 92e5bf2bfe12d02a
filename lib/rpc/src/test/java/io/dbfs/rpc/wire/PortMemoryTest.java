package io.dbfs.rpc.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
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
    void ofPeersThatBlockEachOtherTheOldestAreCutOffAndTheYoungestIsNot() {
        List<Blocked> peers = List.of(new Blocked(2), new Blocked(3), new Blocked(1));
        PortMemory memory = new PortMemory(MEMORY, peers, System::nanoTime);
        memory.add(MEMORY);
        List<List<Boolean>> rounds = new ArrayList<>();
        assertThrows(
                IOException.class,
                () -> memory.take(1, () -> {
                    rounds.add(peers.stream().map(peer -> peer.isDisconnected).toList());
                    return rounds.size() < 4;
                }));
        assertEquals(List.of(false, true, false), rounds.get(1));
        assertEquals(List.of(true, true, false), rounds.get(3));
    }

    /** Holds memory and waits for more. */
    private static final class Blocked implements PortMemory.Peer {
        private final long ageNanos;
        private boolean isDisconnected;

        Blocked(long ageNanos) {
            this.ageNanos = ageNanos;
        }

        @Override
        public double perNano(long nowNanos) {
            return TransferRate.IDLE;
        }

        @Override
        public long blockedFrameNanos(long nowNanos) {
            return ageNanos;
        }

        @Override
        public long bytes() {
            return isDisconnected ? 0 : 1;
        }

        @Override
        public void disconnect(String reason) {
            isDisconnected = true;
        }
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
