package io.dbfs.common;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class MirrorVersionsTest {
    @Test
    void aCopyOfAnEarlierVersionLacksChanges() {
        assertTrue(MirrorVersions.areChangesLost(10, MirrorVersions.STEP + 9));
        assertFalse(MirrorVersions.areChangesLost(10, MirrorVersions.STEP + 10));
        assertFalse(MirrorVersions.areChangesLost(10, MirrorVersions.STEP + 11));
        assertFalse(MirrorVersions.areChangesLost(0, MirrorVersions.STEP));
    }

    @Test
    void whatIsOfOneClusterLacksNothing() {
        assertFalse(MirrorVersions.areChangesLost(10, 9));
        assertFalse(MirrorVersions.areChangesLost(10, 11));
        assertFalse(MirrorVersions.areChangesLost(MirrorVersions.STEP + 10, MirrorVersions.STEP + 12));
    }

    @Test
    void aFileMayHaveMovedMoreThanOnce() {
        assertTrue(MirrorVersions.areChangesLost(10, 2 * MirrorVersions.STEP + 9));
        assertFalse(MirrorVersions.areChangesLost(MirrorVersions.STEP + 10, 3 * MirrorVersions.STEP + 10));
    }
}
