package io.dbfs.supernode;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.security.TransportSecurity;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.SupernodeMachine;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The feature level of a namespace without files after a process of this release has become its leader. */
final class InitialLevelTest {
    private static int levelAfterStart(int storedLevel) throws IOException {
        LocalGroup group =
                new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), InstantSource.system(), storedLevel);
        SupernodeServer server = MemorySupernode.start(group, "127.0.0.1:0", TransportSecurity.off(), Optional.empty());
        try (server) {
            return group.featureLevel();
        }
    }

    @Test
    void aNewSystemStartsAtTheNewestLevel() throws IOException {
        assertEquals(FeatureLevel.NEWEST, levelAfterStart(FeatureLevel.FIRST));
    }

    /** Its other processes may still run the earlier release, and would stop at a level that they do not know. */
    @ParameterizedTest
    @ValueSource(ints = {FeatureLevel.LOCAL_DECISIONS, FeatureLevel.RELEASE_0_3})
    void anUnusedSystemOfAnEarlierReleaseKeepsItsLevel(int level) throws IOException {
        assertEquals(level, levelAfterStart(level));
    }
}
