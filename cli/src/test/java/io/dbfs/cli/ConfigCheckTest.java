package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code dbfs config check} prints the effective values of a file. */
final class ConfigCheckTest {
    private static final String NODE = """
            # café
            role: NODE
            cluster: main
            name: b
            address: b
            supernodes: [a]
            reserve: 10G
            restart_timeout: 1h30m
            direct_io: off
            metrics: 9401
            """;

    @TempDir
    Path directory;

    @Test
    void showsGivenAndDefaultValuesInTheirUsualSpelling() throws IOException {
        List<String> lines = show(NODE).replaceAll(" +#", " #").lines().toList();
        assertEquals("role: node", lines.get(0));
        assertTrue(
                lines.containsAll(List.of(
                        "supernodes: [a:7400]",
                        "reserve: 10GiB",
                        "restart_timeout: 90m",
                        "direct_io: false",
                        "metrics: 0.0.0.0:9401",
                        "replicas: 2 # default",
                        "listen: # not set. Defaults to `address`.")),
                lines.toString());
    }

    @Test
    void theOutputIsAFileWithTheSameValues() throws IOException {
        for (String text : List.of(
                NODE,
                "role: supernode\naddress: '[::1]'\nmembers: ['[::1]']\ndata: '/srv/a: b'\n",
                "role: gateway\naddress: 7600\nsupernodes: a\n",
                "role: mount\nsupernodes: a\nmount_point: \"/mnt/it's #1\"\n",
                "supernodes: [a, '[::1]']\n")) {
            String shown = show(text);
            assertEquals(values(text), values(shown), shown);
        }
    }

    @Test
    void theEncodingOfTheFileDoesNotMatter() throws IOException {
        for (var charset : List.of(StandardCharsets.UTF_16, StandardCharsets.UTF_16LE, StandardCharsets.ISO_8859_1)) {
            assertEquals(show(NODE), check(NODE.getBytes(charset), "--show"), charset.name());
        }
    }

    private List<String> values(String text) throws IOException {
        List<String> values = check(text.getBytes(StandardCharsets.UTF_8), "--json")
                .lines()
                .filter(line -> line.contains("\"value\"") || line.contains("\"role\""))
                .toList();
        assertTrue(values.size() > 1, values.toString());
        return values;
    }

    private String show(String text) throws IOException {
        return check(text.getBytes(StandardCharsets.UTF_8), "--show");
    }

    private String check(byte[] contents, String option) throws IOException {
        Path file = Files.write(directory.resolve("config.yaml"), contents);
        CommandRun run = CommandRun.of("config", "check", file.toString(), option);
        assertEquals(0, run.status(), run.err().toString());
        return run.out();
    }
}
