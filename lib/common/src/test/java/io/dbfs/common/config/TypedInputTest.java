package io.dbfs.common.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Configuration files as people write and save them. */
final class TypedInputTest {
    private static final Setting<Boolean> JOIN = Setting.of("join", SettingType.flag(), "false", "");
    private static final Setting<String> NOTE = Setting.of("note", SettingType.text(), "", "");
    private static final Schema SCHEMA = new Schema("node", List.of(JOIN, NOTE));

    @TempDir
    private Path directory;

    private Settings read(String text, String charset) throws IOException {
        return SCHEMA.read(Files.write(directory.resolve("node.yaml"), text.getBytes(Charset.forName(charset))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "UTF-16BE", "x-UTF-16LE-BOM", "ISO-8859-1", "windows-1252"})
    void commentsMayHaveAnyEncoding(String charset) throws IOException {
        assertTrue(read("# Gr\u00f6\u00dfe \u201cx\u201d\r\nrole: NODE\r\njoin: Yes\r\n", charset)
                .get(JOIN));
    }

    @Test
    void aValueInLatin1IsRefusedInsteadOfBeingMisread() {
        ConfigException refusal =
                assertThrows(ConfigException.class, () -> read("role: node\nnote: caf\u00e9\n", "ISO-8859-1"));
        assertTrue(String.valueOf(refusal.getMessage()).contains("node.yaml:2: note: "), refusal::getMessage);
    }

    @ParameterizedTest
    @CsvSource({
        "a, a:7400",
        "a:1, a:1",
        "10.0.0.1, 10.0.0.1:7400",
        "[::1], [::1]:7400",
        "2001:db8::1, [2001:db8::1]:7400",
        "7400,",
        "::1:7400,",
        "a:0,",
        "a:,"
    })
    void addressesGetTheDefaultPort(String text, @Nullable String expected) {
        assertEquals(
                Optional.ofNullable(expected),
                SettingType.hostPort(Ports.SUPERNODE).parse(text));
    }

    @ParameterizedTest
    @CsvSource({"9401, 0.0.0.0:9401", ":9401, 0.0.0.0:9401", "localhost, localhost:9400", "70000,"})
    void aPortAloneListensOnAllInterfaces(String text, @Nullable String expected) {
        assertEquals(
                Optional.ofNullable(expected),
                SettingType.listenAddress(Ports.METRICS).parse(text));
    }

    @Test
    void examplesAreUsefulValues() {
        assertEquals(
                "a size from 0B to 1PiB, such as 1GiB",
                SettingType.size("0B", "1PiB").expected());
        assertEquals(
                "a time from 0s to 1h, such as 5m",
                SettingType.duration("0s", "1h").expected());
    }
}
