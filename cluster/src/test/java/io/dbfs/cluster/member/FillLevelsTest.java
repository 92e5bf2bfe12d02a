package io.dbfs.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cluster.member.FillLevels.Space;
import java.util.List;
import org.junit.jupiter.api.Test;

class FillLevelsTest {
    @Test
    void anEmptyNodeTakesFromTheFullestFirstAndAFullOneFromNobody() {
        FillLevels levels =
                new FillLevels(List.of(new Space(1, "", 60, 40), new Space(2, "", 80, 20), new Space(3, "", 0, 100)));
        assertEquals(0.8, levels.spread(), 1e-9);
        assertEquals(List.of(2, 1), levels.fullerThan(3, 0.05));
        assertEquals(List.of(2), levels.fullerThan(3, 0.7));
        assertEquals(List.of(), levels.fullerThan(1, 0.05));
    }

    @Test
    void nodesOnOneFilesystemAreEquallyFull() {
        FillLevels levels = new FillLevels(List.of(new Space(1, "x", 50, 50), new Space(2, "x", 0, 50)));
        assertEquals(0, levels.spread());
    }

    @Test
    void aClusterWithoutNodesIsEven() {
        assertEquals(0, new FillLevels(List.of()).spread());
        assertEquals(List.of(), new FillLevels(List.of()).fullerThan(1, 0));
    }
}
