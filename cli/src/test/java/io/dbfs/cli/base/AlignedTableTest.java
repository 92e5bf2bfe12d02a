package io.dbfs.cli.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.admin.status.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

final class AlignedTableTest {
    @Test
    void columnsAreAsWideAsTheirWidestCells() {
        AlignedTable table = new AlignedTable("A", "NAME", "LAST");
        table.row(1, "", "x");
        table.row(1234, "longer", "");
        assertEquals("  A     NAME    LAST\n  1             x\n  1234  longer\n", table.toString());
    }

    @Test
    void coloursTakeNoRoom() {
        AlignedTable table = new AlignedTable("STATE", "NAME");
        table.row(Colours.paint(Verdict.PROBLEM, "DEAD", Ansi.ON), "a");
        table.row(Colours.paint(Verdict.OK, "healthy", Ansi.OFF), "b");
        assertEquals("  STATE    NAME\n  \u001b[31mDEAD\u001b[39m\u001b[0m     a\n  healthy  b\n", table.toString());
    }

    @Test
    void namesOfFilesAreShownAsTheyAre() {
        for (String path : List.of("/a/@|bold b|@", "/文書/文書/文書")) {
            AlignedTable table = new AlignedTable("PATH", "SIZE");
            table.row(path, 1);
            assertEquals(
                    path + " 1",
                    table.toString().lines().toList().get(1).strip().replaceAll(" +", " "));
        }
    }
}
