package io.dbfs.bench;

import io.dbfs.cli.base.AlignedTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats a report as tables. Rows with the same headings share a table. */
final class ReportText {
    private final Map<List<String>, AlignedTable> tables = new LinkedHashMap<>();

    private ReportText() {}

    static String of(Report report) {
        ReportText text = new ReportText();
        report.rates().forEach(text::addRate);
        report.latencies().forEach(text::addLatency);
        report.copies.forEach(text::addCopies);
        for (Report.Memory row : report.memory) {
            text.table(List.of(row.suite() + ": resident memory (MiB)", "end", "peak"))
                    .row(row.process(), figure(row.endMebibytes()), figure(row.peakMebibytes()));
        }
        for (Report.Goal goal : report.goals()) {
            if (!Double.isNaN(goal.measured())) {
                text.table(List.of("goals", "measured", "wanted", "unit", ""))
                        .row(goal.what(), figure(goal.measured()), figure(goal.wanted()), goal.unit(), goal.verdict());
            }
        }
        return Stream.concat(text.tables.values().stream(), report.notes.stream())
                .map(part -> part + "\n")
                .collect(Collectors.joining());
    }

    private void addRate(Report.Rate row) {
        List<String> sides = List.copyOf(row.sides().keySet());
        List<String> headings = new ArrayList<>(List.of(row.suite(), "unit"));
        List<String> cells = new ArrayList<>(List.of(row.label(), row.unit()));
        for (String side : sides) {
            headings.add(side);
            cells.add(figure(row.of(side).median()));
        }
        Samples ratios = row.subject().dividedBy(row.of(sides.get(1)));
        headings.add(sides.get(0) + " / " + sides.get(1));
        cells.add("%s (%s to %s)"
                .formatted(figure(ratios.median()), figure(ratios.quantile(0)), figure(ratios.quantile(1))));
        table(headings).row(cells.toArray());
        row.cpu()
                .forEach((process, seconds) -> table(List.of(row.suite() + ": " + row.label(), "CPU s/GiB"))
                        .row(process, figure(seconds.median())));
    }

    private void addLatency(Report.Latency row) {
        Samples millis = row.millis();
        table(List.of(row.suite() + " (ms)", "median", "95 %", "maximum"))
                .row(row.label(), figure(millis.median()), figure(millis.quantile(0.95)), figure(millis.quantile(1)));
    }

    private void addCopies(Report.Copies row) {
        List<String> headings = new ArrayList<>(List.of(row.table()));
        List<String> cells = new ArrayList<>(List.of(row.label()));
        for (int i = 0; i < row.columns().size(); i++) {
            String reported =
                    row.reported().isEmpty() ? "" : " (" + row.reported().get(i) + ")";
            headings.add(row.columns().get(i));
            cells.add(figure(row.seconds().get(i)) + reported);
        }
        headings.add("CPU s/GiB");
        cells.add(figure(row.cpuSecondsPerGibibyte()));
        table(headings).row(cells.toArray());
    }

    private AlignedTable table(List<String> headings) {
        return tables.computeIfAbsent(headings, key -> new AlignedTable(headings.toArray()));
    }

    private static String figure(double value) {
        if (Double.isNaN(value)) {
            return "-";
        }
        return String.format(Locale.ROOT, value < 10 ? "%.2f" : value < 100 ? "%.1f" : "%.0f", value);
    }
}
