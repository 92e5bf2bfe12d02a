package io.dbfs.bench;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Formats a report as JSON. A figure that was not measured is null. */
final class ReportJson {
    private static final JsonSerializer<Double> FINITE =
            (value, type, context) -> Double.isFinite(value) ? new JsonPrimitive(value) : JsonNull.INSTANCE;

    private ReportJson() {}

    static String of(Report report) {
        Map<String, List<?>> lists = new LinkedHashMap<>();
        lists.put("rates", report.rates().stream().map(ReportJson::rate).toList());
        lists.put("cpu", report.rates().stream().flatMap(ReportJson::cpu).toList());
        lists.put("memory", report.memory);
        lists.put(
                "latencies",
                report.latencies().stream().map(ReportJson::latency).toList());
        lists.put("seconds", report.copies);
        lists.put("targets", report.goals());
        lists.put("notes", report.notes);
        return new GsonBuilder()
                        .registerTypeAdapter(Double.class, FINITE)
                        .registerTypeAdapter(double.class, FINITE)
                        .serializeNulls()
                        .disableHtmlEscaping()
                        .setPrettyPrinting()
                        .create()
                        .toJson(lists)
                + "\n";
    }

    private static Map<String, Object> rate(Report.Rate row) {
        Map<String, List<Double>> rounds = new LinkedHashMap<>();
        row.sides().forEach((side, samples) -> rounds.put(side, samples.values()));
        Map<String, Object> fields = fields(row.suite(), row.id());
        fields.put("label", row.label());
        fields.put("unit", row.unit());
        fields.put("dbfs", row.subject().median());
        fields.put("local", row.reference().median());
        fields.put("ratio", row.ratio());
        fields.put("rounds", rounds);
        return fields;
    }

    private static Stream<Map<String, Object>> cpu(Report.Rate row) {
        return row.cpu().keySet().stream().map(process -> {
            Map<String, Object> fields = fields(row.suite(), row.id());
            fields.put("process", process);
            fields.put("cpu_seconds_per_gib", row.cpuOf(process).median());
            return fields;
        });
    }

    private static Map<String, Object> latency(Report.Latency row) {
        Map<String, Object> fields = fields(row.suite(), row.id());
        fields.put("label", row.label());
        fields.put("unit", "ms");
        fields.put("samples", row.millis().values().size());
        fields.put("median", row.millis().median());
        fields.put("late", row.millis().quantile(0.95));
        fields.put("most", row.millis().quantile(1));
        return fields;
    }

    private static Map<String, Object> fields(String suite, String id) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("suite", suite);
        fields.put("id", id);
        return fields;
    }
}
