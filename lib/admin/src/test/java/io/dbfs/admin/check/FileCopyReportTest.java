package io.dbfs.admin.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FileCopyReportTest {
    private static final Map<String, String> ZONES = Map.of("a", "x", "b", "x", "c", "y", "d", "z");

    private static CopyGroup on(String... hosts) {
        return new CopyGroup(
                List.of(hosts), List.of(hosts), List.of(hosts), List.of(), List.of(), Map.of(), 1, 100, null);
    }

    private static FileCopyReport report(String voters, CopyGroup... groups) {
        return report(voters, List.of(), List.of(), groups);
    }

    private static FileCopyReport report(
            String voters, List<String> dead, List<String> unresponsive, CopyGroup... groups) {
        return new FileCopyReport(
                "/a",
                5,
                1,
                "c",
                2,
                null,
                null,
                Map.of(),
                0,
                List.of(voters.split("")),
                dead,
                unresponsive,
                List.of(),
                Map.of("n1", "a", "n5", "e"),
                ZONES,
                List.of(groups),
                null);
    }

    @Test
    void theChunkWithTheFewestHostsDecides() {
        FileCopyReport report = report("abcde", on("a", "b", "c"), on("b", "c"));
        assertEquals(1, report.toleratedHosts());
        assertEquals(List.of("b", "c"), report.fatalLosses().get(0));
        assertEquals(0, report("abcde", on("a", "b"), on("a")).toleratedHosts());
        assertEquals(-1, report("abcde", on("a", "b"), on()).toleratedHosts());
    }

    @Test
    void zonesWithAllCopiesOrMostVotersAreFatal() {
        assertEquals(List.of(), report("acd", on("a", "c"), on("b", "d")).fatalZones());
        assertEquals(List.of("x"), report("acd", on("a", "c"), on("a", "b")).fatalZones());
        assertEquals(List.of("x"), report("abc", on("a", "c")).fatalZones());
        assertEquals(List.of("y"), report("acd", on("c")).fatalZones());
    }

    @Test
    void theClusterHasToKeepAMajority() {
        assertEquals(0, report("a", on("a", "b", "c")).toleratedHosts());
        assertEquals(1, report("abc").toleratedHosts(), "a file that is all in the metadata");
        assertEquals(0, report("aab").toleratedHosts(), "two voters on one host");
        assertEquals(0, report("aaa").toleratedHosts());
        assertEquals(2, report("abcde").toleratedHosts());
    }

    @Test
    void aCopyIsShownWithItsHostAndNamedZone() {
        FileCopyReport report = report("abc");
        assertEquals("n1 (host a, zone x)", report.located("n1"));
        assertEquals("n5 (host e)", report.located("n5"));
    }

    private static CopyGroup shardsOn(String hosts) {
        List<String> each = List.of(hosts.split(""));
        return new CopyGroup(
                each,
                each.stream().distinct().toList(),
                each.stream().distinct().toList(),
                List.of(),
                List.of(),
                Map.of(),
                1,
                100,
                new CopyGroup.Shards("4+2", 4, each));
    }

    @Test
    void aStripeSurvivesTheHostsThatLeaveEnoughShards() {
        assertEquals(2, report("abcde", shardsOn("abcdef")).toleratedHosts());
        assertEquals(1, report("abcde", shardsOn("aabbcc")).toleratedHosts());
        assertEquals(0, report("abcde", shardsOn("abbcc")).toleratedHosts());
        assertEquals(-1, report("abcde", shardsOn("abc")).toleratedHosts());
        assertEquals(List.of("x"), report("acd", shardsOn("aabbcc")).fatalZones());
    }

    @Test
    void deadVotersLowerTheTolerance() {
        FileCopyReport report = report("acd", List.of("d"), List.of(), on("a", "c"));
        assertEquals(0, report.toleratedHosts());
        assertEquals(List.of("x", "y"), report.fatalZones());
        assertTrue(report.verdict().contains("quorum"), report.verdict());
        assertEquals(1, report("abcde", List.of("e"), List.of()).toleratedHosts());
    }

    @Test
    void unresponsiveNodesLowerTheTolerance() {
        assertEquals(1, report("abcde", List.of(), List.of("e")).toleratedHosts());
        assertEquals(0, report("abcde", List.of("d"), List.of("e")).toleratedHosts());
        List<String> both = List.of("a", "c");
        CopyGroup oneStopped = new CopyGroup(both, both, List.of("a"), List.of(), List.of(), Map.of(), 1, 100, null);
        assertEquals(0, report("abcde", oneStopped).toleratedHosts());
        assertEquals(List.of("x"), report("acd", oneStopped).fatalZones());
    }
}
