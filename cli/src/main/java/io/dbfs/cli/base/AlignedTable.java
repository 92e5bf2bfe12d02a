package io.dbfs.cli.base;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;

/** A table whose columns are as wide as their widest cells. */
public final class AlignedTable {
    private static final String GAP = "  ";
    private static final Help.ColorScheme PLAIN = Help.defaultColorScheme(Ansi.OFF);

    private final List<Ansi.Text[]> rows = new ArrayList<>();

    public AlignedTable(Object... headings) {
        row(headings);
    }

    /** Adds a row with one cell for each heading, of which some may be coloured. */
    public void row(Object... cells) {
        // Cells are not parsed as markup, because file names may look like it.
        rows.add(Arrays.stream(cells)
                .map(cell -> cell instanceof Ansi.Text text ? text : PLAIN.apply(String.valueOf(cell), List.of()))
                .toArray(Ansi.Text[]::new));
    }

    @Override
    public String toString() {
        int[] widths = IntStream.range(0, rows.get(0).length).map(this::width).toArray();
        StringBuilder table = new StringBuilder();
        for (Ansi.Text[] row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < row.length; column++) {
                line.append(GAP).append(row[column]).append(" ".repeat(widths[column] - width(row[column])));
            }
            table.append(line.toString().stripTrailing()).append('\n');
        }
        return table.toString();
    }

    private int width(int column) {
        return rows.stream().mapToInt(row -> width(row[column])).max().orElse(0);
    }

    private static int width(Ansi.Text cell) {
        return cell.getCJKAdjustedLength();
    }
}
