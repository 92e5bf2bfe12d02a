package io.dbfs.test.operations;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.test.harness.Await;
import io.dbfs.testing.TestPorts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/** A real Prometheus with the configuration that DBFS comes with, for a system with certificates. */
public final class PrometheusServer implements AutoCloseable {
    /** Of the repository. */
    static final Path DEPLOY = Path.of("..", "deploy").toAbsolutePath().normalize();

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int HTTP_TIMEOUT_MILLIS = 60_000;

    private final String address;
    private final Process process;
    private final Path log;

    private PrometheusServer(String address, Process process, Path log) {
        this.address = address;
        this.process = process;
        this.log = log;
    }

    /**
     * Starts it and waits until it has fetched metrics of all targets.
     *
     * @param directory for its data; new
     * @param certificate directory with the certificate that it shows
     * @param targets host:port of each endpoint
     */
    public static PrometheusServer start(Path directory, Path certificate, List<String> targets) throws IOException {
        Files.createDirectories(directory);
        Files.copy(DEPLOY.resolve("prometheus/dbfs.rules.yml"), directory.resolve("dbfs.rules.yml"));
        String shipped = Files.readString(DEPLOY.resolve("prometheus/prometheus.yml"));
        Path config = Files.writeString(directory.resolve("prometheus.yml"), adapted(shipped, certificate, targets));
        String address = TestPorts.nextLoopback();
        Path log = directory.resolve("prometheus.log");
        Process process = new ProcessBuilder(
                        "prometheus",
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + directory.resolve("data"),
                        "--web.listen-address=" + address)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        PrometheusServer started = new PrometheusServer(address, process, log);
        try {
            started.awaitValue("count(up == 1)", targets.size());
            return started;
        } catch (AssertionError e) {
            started.close();
            throw new AssertionError(e.getMessage() + "\n" + Files.readString(log), e);
        }
    }

    /** The shipped file with other targets and short intervals, and with TLS as its comments say. */
    private static String adapted(String shipped, Path certificate, List<String> targets) {
        String list = targets.stream()
                .map(target -> "          - " + target + "\n")
                .collect(Collectors.joining("", "targets:\n", ""));
        return shipped.replaceAll("(?m)^ +- [a-d]:94\\d\\d.*\n", "")
                .replace("targets:\n", list)
                .replaceAll("_interval: \\d+s", "_interval: 1s")
                .replaceAll("(?m)^    # ((?:  )?\\w+:)", "    $1")
                .replaceAll("/etc/dbfs/security/client", Matcher.quoteReplacement(certificate.toString()));
    }

    /** Waits until an expression has this value. */
    void awaitValue(String expression, double expected) {
        Await.until(expression + " is " + expected, TIMEOUT, () -> isAnswering() && value(expression) == expected);
    }

    private boolean isAnswering() {
        if (!process.isAlive()) {
            throw new AssertionError("prometheus ended with status " + process.exitValue() + "; see " + log);
        }
        try {
            return !get("/-/ready").isEmpty();
        } catch (IOException starting) {
            return false;
        }
    }

    /** The first value of an expression; NaN if it has none. */
    public double value(String expression) throws IOException {
        var result = query(expression).getAsJsonObject("data").getAsJsonArray("result");
        return result.isEmpty()
                ? Double.NaN
                : result.get(0).getAsJsonObject().getAsJsonArray("value").get(1).getAsDouble();
    }

    /**
     * Evaluates an expression.
     *
     * @throws IOException if it is invalid
     */
    JsonObject query(String expression) throws IOException {
        return json("/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8));
    }

    /** An answer of the API. */
    JsonObject json(String path) throws IOException {
        return JsonParser.parseString(get(path)).getAsJsonObject();
    }

    private String get(String path) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create("http://" + address + path).toURL().openConnection();
        connection.setConnectTimeout(HTTP_TIMEOUT_MILLIS);
        connection.setReadTimeout(HTTP_TIMEOUT_MILLIS);
        try (var answer = connection.getInputStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
        process.onExit().join();
    }
}
