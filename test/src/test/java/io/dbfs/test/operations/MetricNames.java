package io.dbfs.test.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The metrics that a running system has, compared with those that rules, the board and the documents name. */
public final class MetricNames {
    private static final Pattern NAME = Pattern.compile("\\b(?:dbfs|jvm|process)_[a-z0-9_]+\\b");
    /** What Prometheus does not count as part of the name. */
    private static final Pattern SUFFIX = Pattern.compile("_(bucket|count|sum|total)$");

    /** Shown only if a feature is in use, after the first failure or scrub, or while something is wrong. */
    private static final Set<String> RARE = Set.of(
            "dbfs_content_backup_failures",
            "dbfs_content_backup_interval_seconds",
            "dbfs_content_backup_last_success_timestamp_seconds",
            "dbfs_health",
            "dbfs_mirror_complete",
            "dbfs_mirror_lag_seconds",
            "dbfs_quota_limit_bytes",
            "dbfs_quota_limit_inodes",
            "dbfs_quota_used_bytes",
            "dbfs_quota_used_inodes",
            "dbfs_rpc_client_errors_total",
            "dbfs_rpc_server_errors_total",
            "dbfs_s3_expired_objects_total",
            "dbfs_s3_received_bytes_total",
            "dbfs_s3_request_errors_total",
            "dbfs_s3_request_seconds",
            "dbfs_s3_requests_running",
            "dbfs_s3_sent_bytes_total",
            "dbfs_scrub_last_begin_timestamp_seconds");

    private static final Pattern ROW = Pattern.compile("\\| `(dbfs_[a-z0-9_]+)` \\| .* \\|");

    private static final Path DOCUMENT = PrometheusServer.DEPLOY.resolveSibling("docs/metrics.md");

    private MetricNames() {}

    /** Requires that everything named exists, and that all queries are valid. */
    public static void check(PrometheusServer prometheus) throws IOException {
        JsonObject known = prometheus.json("/api/v1/metadata").getAsJsonObject("data");
        requireKnown(known, Files.readString(PrometheusServer.DEPLOY.resolve("prometheus/dbfs.rules.yml")));
        String board = Files.readString(PrometheusServer.DEPLOY.resolve("grafana/dbfs.json"));
        requireKnown(known, board);
        for (JsonElement panel : JsonParser.parseString(board).getAsJsonObject().getAsJsonArray("panels")) {
            JsonArray targets = panel.getAsJsonObject().getAsJsonArray("targets");
            for (JsonElement target : targets == null ? new JsonArray() : targets) {
                String expression = target.getAsJsonObject().get("expr").getAsString();
                var _ = prometheus.query(
                        expression.replace("$__rate_interval", "1m").replace("$instance", ".*"));
            }
        }
        requireTable(known);
    }

    private static void requireKnown(JsonObject known, String text) {
        Set<String> unknown = NAME.matcher(text)
                .results()
                .map(found -> found.group())
                .filter(name ->
                        !known.has(name) && !known.has(SUFFIX.matcher(name).replaceFirst("")) && !RARE.contains(name))
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(Set.of(), unknown, "names that no process shows");
    }

    /** The table of the documents has a row for each metric of DBFS, as processes describe it. */
    private static void requireTable(JsonObject known) throws IOException {
        Map<String, String> expected = new TreeMap<>();
        Map<String, String> documented = new TreeMap<>();
        Files.readString(DOCUMENT)
                .lines()
                .map(ROW::matcher)
                .filter(Matcher::matches)
                .forEach(row -> {
                    documented.put(row.group(1), row.group());
                    if (RARE.contains(row.group(1))) {
                        expected.put(row.group(1), row.group());
                    }
                });
        for (String family : known.keySet()) {
            if (family.startsWith("dbfs_")) {
                JsonObject about = known.getAsJsonArray(family).get(0).getAsJsonObject();
                String type = about.get("type").getAsString();
                String name = type.equals("counter") ? family + "_total" : family;
                expected.put(
                        name,
                        "| `" + name + "` | " + type + " | " + about.get("help").getAsString() + " |");
            }
        }
        assertEquals(
                expected,
                documented,
                () -> "the table in docs/metrics.md should be:\n" + String.join("\n", expected.values()));
    }
}
