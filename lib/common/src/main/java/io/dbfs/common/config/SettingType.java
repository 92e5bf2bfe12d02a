package io.dbfs.common.config;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The type of a setting: parses its text and describes the valid values. */
public final class SettingType<T> {
    private static final Pattern HOST_PORT = Pattern.compile("([A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+\\]):([0-9]{1,5})");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
    private static final int PORT_MAX = 65_535;

    private final String expected;
    private final boolean list;
    private final Function<String, Optional<T>> parser;
    private final Function<T, String> formatter;

    private SettingType(String expected, boolean list, Function<String, Optional<T>> parser) {
        this(expected, list, parser, String::valueOf);
    }

    private SettingType(
            String expected, boolean list, Function<String, Optional<T>> parser, Function<T, String> formatter) {
        this.formatter = formatter;
        this.expected = expected;
        this.list = list;
        this.parser = parser;
    }

    /** The valid values, to follow "expected: ". */
    public String expected() {
        return expected;
    }

    /** Whether a YAML list is accepted; its items are joined by commas. */
    boolean isList() {
        return list;
    }

    /** The value of {@code text}; empty if it is invalid. */
    public Optional<T> parse(String text) {
        return parser.apply(text);
    }

    /** Returns the usual spelling of a value, which {@link #parse} reads. */
    public String format(T value) {
        return formatter.apply(value);
    }

    /** Any text, including the empty one. */
    public static SettingType<String> text() {
        return new SettingType<>("text", false, Optional::of);
    }

    /** A host or cluster name: 1 to 63 letters, digits, '.', '_', '-'. */
    public static SettingType<String> name() {
        return new SettingType<>(
                "a name of up to 63 letters, digits, '.', '_' and '-'",
                false,
                text -> Optional.of(text).filter(value -> NAME.matcher(value).matches()));
    }

    /** One of several lower-case words, in any case. */
    public static SettingType<String> oneOf(String... words) {
        List<String> known = List.of(words);
        return new SettingType<>(
                "one of " + String.join(", ", known),
                false,
                text -> Optional.of(text.toLowerCase(Locale.ROOT)).filter(known::contains));
    }

    /** {@code true}, {@code yes}, {@code on} or {@code 1}, or their opposites, in any case. */
    public static SettingType<Boolean> flag() {
        return new SettingType<>("true or false", false, text -> switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on", "1" -> Optional.of(true);
            case "false", "no", "off", "0" -> Optional.of(false);
            default -> Optional.empty();
        });
    }

    /** A whole number in a range. */
    public static SettingType<Integer> integer(int minimum, int maximum) {
        return new SettingType<>(
                "a whole number from " + minimum + " to " + maximum,
                false,
                text -> Quantities.number(text)
                        .filter(value -> value >= minimum && value <= maximum)
                        .map(Long::intValue));
    }

    /** A size in bytes in a range, such as {@code 8MiB}. */
    public static SettingType<Long> size(String minimum, String maximum) {
        long minimumBytes = Quantities.bytes(minimum).orElseThrow();
        long maximumBytes = Quantities.bytes(maximum).orElseThrow();
        Predicate<Long> fits = value -> value >= minimumBytes && value <= maximumBytes;
        String example = Stream.of("1GiB", "1MiB")
                .filter(text -> Quantities.bytes(text).filter(fits).isPresent())
                .findFirst()
                .orElse(maximum);
        return new SettingType<>(
                "a size from " + minimum + " to " + maximum + ", such as " + example,
                false,
                text -> Quantities.bytes(text).filter(fits),
                Quantities::text);
    }

    /** A duration in a range, such as {@code 30s}. */
    public static SettingType<Duration> duration(String minimum, String maximum) {
        Duration shortest = Quantities.duration(minimum).orElseThrow();
        Duration longest = Quantities.duration(maximum).orElseThrow();
        Predicate<Duration> fits = value -> value.compareTo(shortest) >= 0 && value.compareTo(longest) <= 0;
        String example = Stream.of("2h", "5m", "2s")
                .filter(text -> Quantities.duration(text).filter(fits).isPresent())
                .findFirst()
                .orElse(maximum);
        return new SettingType<>(
                "a time from " + minimum + " to " + maximum + ", such as " + example,
                false,
                text -> Quantities.duration(text).filter(fits),
                Quantities::text);
    }

    /** A duration in a range, or {@code never}, which is the empty value. */
    @SuppressWarnings("OptionalMapToOptional") // The outer one says whether the text is valid.
    public static SettingType<Optional<Duration>> durationOrNever(String minimum, String maximum) {
        SettingType<Duration> limited = duration(minimum, maximum);
        return new SettingType<>(
                limited.expected + ", or never",
                false,
                text -> text.equalsIgnoreCase("never")
                        ? Optional.of(Optional.empty())
                        : limited.parse(text).map(Optional::of),
                value -> value.map(limited::format).orElse("never"));
    }

    /** An absolute path. */
    public static SettingType<Path> absolutePath() {
        return new SettingType<>("an absolute path", false, text -> {
            try {
                return Optional.of(Path.of(text)).filter(Path::isAbsolute).map(Path::normalize);
            } catch (InvalidPathException e) {
                return Optional.empty();
            }
        });
    }

    /** The address of a server, {@code host:port}. A host alone has the given port. */
    public static SettingType<String> hostPort(int defaultPort) {
        return new SettingType<>(
                "HOST or HOST:PORT with a port from 1 to 65535 (default: " + defaultPort + ")",
                false,
                text -> Optional.of(Ports.complete(text, defaultPort)).filter(SettingType::isHostPort));
    }

    /** An address to listen on. A port alone means all interfaces, and a host alone has the given port. */
    public static SettingType<String> listenAddress(int defaultPort) {
        return new SettingType<>(
                "HOST:PORT, PORT for all interfaces, or HOST for port " + defaultPort,
                false,
                text -> Optional.of(Ports.complete(text.replaceFirst("^:?([0-9]+)$", "0.0.0.0:$1"), defaultPort))
                        .filter(SettingType::isHostPort));
    }

    /** One or more of another type: a YAML list, or items joined by commas. */
    public static <T> SettingType<List<T>> listOf(SettingType<T> item) {
        return new SettingType<>(
                "a list of: " + item.expected,
                true,
                text -> {
                    List<T> values = new ArrayList<>();
                    for (String part : text.split(",", -1)) {
                        Optional<T> value = item.parse(part.strip());
                        if (value.isEmpty()) {
                            return Optional.empty();
                        }
                        values.add(value.get());
                    }
                    return Optional.of(List.copyOf(values));
                },
                values -> YamlAddresses.list(values.stream().map(item::format).toList()));
    }

    /** The address of a replicated server: {@code host}, {@code host:port}, or {@code host:port/raftport}. */
    public static SettingType<ServerAddress> server(int defaultPort) {
        return new SettingType<>(
                "HOST or HOST:PORT of the API (default port: " + defaultPort
                        + "), or HOST:PORT/RAFTPORT if the Raft port is not the next port; the host must not contain '_'",
                false,
                text -> ServerAddress.parse(Ports.complete(text, defaultPort)));
    }

    /** Another type, or no value. */
    @SuppressWarnings(
            "OptionalMapToOptional") // The outer one says whether the text was good, the inner one is the value.
    public static <T> SettingType<Optional<T>> optional(SettingType<T> type) {
        return new SettingType<>(
                type.expected,
                type.list,
                text -> text.isEmpty()
                        ? Optional.of(Optional.empty())
                        : type.parse(text).map(Optional::of),
                value -> value.map(type::format).orElse(""));
    }

    static boolean isHostPort(String text) {
        var matcher = HOST_PORT.matcher(text);
        if (!matcher.matches()) {
            return false;
        }
        int port = Integer.parseInt(matcher.group(2));
        return port >= 1 && port <= PORT_MAX;
    }

    /** An address to listen on, or {@code auto} or {@code off}. A flag means one of these words, and the empty text means {@code off}. */
    public static SettingType<String> addressOrSwitch(int defaultPort) {
        SettingType<String> address = listenAddress(defaultPort);
        return new SettingType<>(
                "auto, off, " + address.expected,
                false,
                text -> text.isEmpty()
                        ? Optional.of("off")
                        : oneOf("auto", "off")
                                .parse(text)
                                .or(() -> flag().parse(text).map(on -> on ? "auto" : "off"))
                                .or(() -> address.parse(text)));
    }

    /** A name for a directory entry, without special characters. */
    public static SettingType<String> entryName() {
        return new SettingType<>(
                "a name of up to 63 letters, digits, '.', '_' and '-', other than '.' and '..'",
                false,
                text -> Optional.of(text).filter(value -> value.matches("(?!\\.\\.?$)[A-Za-z0-9._-]{1,63}")));
    }

    /** A list whose items may contain commas. The parser receives all items, joined by commas. */
    public static <T> SettingType<List<T>> customList(
            String expected, Function<String, Optional<List<T>>> parser, Function<List<T>, String> formatter) {
        return new SettingType<>(expected, true, parser, formatter);
    }
}
