package io.dbfs.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;

final class DiskTopologyTest {
    /** Each letter is a disk on the host of that name. Capital letters are in a second zone. */
    private static DiskTopology of(String hosts) {
        return new DiskTopology(hosts.chars()
                .mapToObj(host ->
                        new DiskTopology.Disk(Character.isUpperCase(host) ? "second" : "", Character.toString(host)))
                .toList());
    }

    @Test
    void aShapeFitsIfItSurvivesAnyHost() {
        assertEquals("[]", of("aaaaaa").widestShapes().toString());
        assertEquals("[2+1]", of("abc").widestShapes().toString());
        assertEquals("[2+1, 4+2, 3+3, 2+4]", of("aabbcc").widestShapes().toString());
        assertFalse(of("aaaabc").fits(new ErasureShape(4, 2)));
    }

    @Test
    void withSeveralZonesItMustSurviveAnyZone() {
        assertEquals("[2+2, 3+3, 2+4]", of("abcDEF").widestShapes().toString());
    }

    @Test
    void moreHostsLetAStripeSurviveMore() {
        assertEquals(1, of("aabbccddee").toleratedHosts(new ErasureShape(4, 2)));
        assertEquals(2, of("aabbccddeeff").toleratedHosts(new ErasureShape(4, 2)));
    }
}
