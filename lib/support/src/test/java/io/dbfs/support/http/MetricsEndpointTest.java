package io.dbfs.support.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.metrics.LatencyHistogram;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TestAuthority;
import io.dbfs.common.security.TransportSecurity;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.HttpsURLConnection;
import org.junit.jupiter.api.Test;

final class MetricsEndpointTest {
    private static final String ANY_PORT = "127.0.0.1:0";
    private static final int TIMEOUT_MILLIS = 60_000;

    private final Metrics metrics = new Metrics();

    @Test
    void valuesAreReadWhenTheyAreFetched() throws IOException {
        AtomicLong files = new AtomicLong(1);
        metrics.gauge("dbfs_open_files", "Open files.", files::get);
        metrics.counter("dbfs_written_bytes_total", "Bytes written.", () -> 5);
        LatencyHistogram reads = new LatencyHistogram();
        reads.record(10_000);
        metrics.with("operation", "read").histogram("dbfs_operation_seconds", "Time of operations.", reads);
        try (MetricsEndpoint endpoint = MetricsEndpoint.start(ANY_PORT, TransportSecurity.off(), metrics)) {
            files.set(7);
            String text = get(endpoint, "/metrics");
            assertHasLine(text, "dbfs_open_files 7.0");
            assertHasLine(text, "# HELP dbfs_open_files Open files.");
            assertHasLine(text, "dbfs_written_bytes_total 5.0");
            assertHasLine(text, "# TYPE dbfs_operation_seconds histogram");
            assertHasLine(text, "dbfs_operation_seconds_bucket{operation=\"read\",le=\"8.0E-6\"} 0");
            assertHasLine(text, "dbfs_operation_seconds_bucket{operation=\"read\",le=\"1.6E-5\"} 1");
            assertHasLine(text, "dbfs_operation_seconds_count{operation=\"read\"} 1");
            assertTrue(text.contains("\njvm_memory_used_bytes{"), text);
        }
    }

    @Test
    void serversOfOneProcessDifferByALabel() throws IOException {
        metrics.with("server", "a").gauge("dbfs_disk_free_bytes", "Free.", () -> 1);
        metrics.with("server", "b").gauges("dbfs_disk_free_bytes", "Free.", values -> values.add(2, "disk", "x"));
        try (MetricsEndpoint endpoint = MetricsEndpoint.start(ANY_PORT, TransportSecurity.off(), metrics)) {
            String text = get(endpoint, "/metrics");
            assertHasLine(text, "dbfs_disk_free_bytes{server=\"a\"} 1.0");
            assertHasLine(text, "dbfs_disk_free_bytes{disk=\"x\",server=\"b\"} 2.0");
        }
    }

    @Test
    void aMetricThatCannotBeReadDoesNotHideTheOthers() throws IOException {
        metrics.gauge("dbfs_broken", "Broken.", () -> {
            throw new IllegalStateException("closed");
        });
        metrics.gauge("dbfs_whole", "Whole.", () -> 1);
        try (MetricsEndpoint endpoint = MetricsEndpoint.start(ANY_PORT, TransportSecurity.off(), metrics)) {
            String text = get(endpoint, "/metrics");
            assertFalse(text.contains("dbfs_broken"), text);
            assertHasLine(text, "dbfs_whole 1.0");
        }
    }

    @Test
    void namesFollowTheRulesOfPrometheus() {
        assertThrows(IllegalArgumentException.class, () -> metrics.gauge("files", "Files.", () -> 1));
        assertThrows(IllegalArgumentException.class, () -> metrics.counter("dbfs_files", "Files.", () -> 1));
        assertThrows(IllegalArgumentException.class, () -> metrics.gauge("dbfs_files_total", "Files.", () -> 1));
    }

    @Test
    void otherPathsAndMethodsAreRefused() throws IOException {
        try (MetricsEndpoint endpoint = MetricsEndpoint.start(ANY_PORT, TransportSecurity.off(), metrics)) {
            assertEquals(404, open(endpoint, "http", "/").getResponseCode());
            HttpURLConnection post = open(endpoint, "http", "/metrics");
            post.setRequestMethod("POST");
            assertEquals(405, post.getResponseCode());
        }
    }

    @Test
    void aPortInUseIsNamed() throws IOException {
        try (MetricsEndpoint endpoint = MetricsEndpoint.start(ANY_PORT, TransportSecurity.off(), metrics)) {
            String address = "127.0.0.1:" + endpoint.port();
            IOException refusal = assertThrows(
                    IOException.class, () -> MetricsEndpoint.start(address, TransportSecurity.off(), metrics));
            assertEquals("metrics: " + address + ": Address already in use", refusal.getMessage());
        }
    }

    @Test
    void withCertificatesOnlyMembersOfTheSystemRead() throws IOException {
        TestAuthority authority = new TestAuthority("here");
        TransportSecurity node = security(authority.issue(Role.NODE, "a"));
        try (MetricsEndpoint endpoint = MetricsEndpoint.start(ANY_PORT, node, metrics)) {
            assertEquals(200, status(endpoint, security(authority.issue(Role.CLIENT, "prometheus"))));
            TransportSecurity stranger = security(new TestAuthority("elsewhere").issue(Role.ADMIN, "mallory"));
            assertThrows(IOException.class, () -> status(endpoint, stranger));
        }
    }

    private static TransportSecurity security(Credentials credentials) throws IOException {
        return TransportSecurity.on(() -> credentials);
    }

    private static int status(MetricsEndpoint endpoint, TransportSecurity client) throws IOException {
        HttpsURLConnection connection = (HttpsURLConnection) open(endpoint, "https", "/metrics");
        connection.setSSLSocketFactory(client.httpServer().orElseThrow().getSocketFactory());
        // Certificates name no hosts.
        connection.setHostnameVerifier((host, session) -> true);
        return connection.getResponseCode();
    }

    private static String get(MetricsEndpoint endpoint, String path) throws IOException {
        try (InputStream answer = open(endpoint, "http", path).getInputStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static HttpURLConnection open(MetricsEndpoint endpoint, String scheme, String path) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) URI.create(scheme + "://127.0.0.1:" + endpoint.port() + path)
                .toURL()
                .openConnection();
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        return connection;
    }

    private static void assertHasLine(String text, String line) {
        assertTrue(text.lines().anyMatch(line::equals), () -> "no line " + line + " in:\n" + text);
    }
}
