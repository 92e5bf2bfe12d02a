package io.dbfs.common.config;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes sizes and durations. This is their only parser, for files, options and the console. */
public final class Quantities {
    private static final String AMOUNT = "([0-9]{1,19}(?:\\.[0-9]{1,9})?) *";
    private static final Pattern SIZE = Pattern.compile("(?i)" + AMOUNT + "(?:([kmgtp])(ib?|b)?|b|bytes?)?");
    private static final Pattern TIME_PART = Pattern.compile("\\G" + AMOUNT + "([A-Za-z]+) *");
    private static final String SIZE_PREFIXES = "kmgtp";
    private static final int DAYS_PER_WEEK = 7;

    private static final Map<String, Long> BYTES =
            Map.of("B", 1L, "KiB", 1L << 10, "MiB", 1L << 20, "GiB", 1L << 30, "TiB", 1L << 40, "PiB", 1L << 50);
    private static final Map<String, Duration> TIMES = Map.of(
            "ms", Duration.ofMillis(1),
            "s", Duration.ofSeconds(1),
            "m", Duration.ofMinutes(1),
            "h", Duration.ofHours(1),
            "d", Duration.ofDays(1));
    private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"};

    private Quantities() {}

    /** A whole number without a unit. */
    static Optional<Long> number(String text) {
        try {
            return Optional.of(Long.parseLong(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /**
     * Parses a size such as {@code 8MiB}, {@code 1.5G} or {@code 4096}, ignoring case. {@code KB} to {@code PB} are powers of
     * 1000. All other units ({@code K}, {@code Ki}, {@code KiB}) are powers of 1024.
     */
    public static Optional<Long> bytes(String text) {
        Matcher size = SIZE.matcher(text.strip());
        if (!size.matches() || (size.group(2) == null && size.group(1).contains("."))) {
            return Optional.empty();
        }
        int power =
                size.group(2) == null ? 0 : SIZE_PREFIXES.indexOf(size.group(2).toLowerCase(Locale.ROOT)) + 1;
        BigDecimal unit = BigDecimal.valueOf("b".equalsIgnoreCase(size.group(3)) ? 1000 : 1024)
                .pow(power);
        return exactly(new BigDecimal(size.group(1)).multiply(unit).setScale(0, RoundingMode.HALF_UP));
    }

    /** Parses a duration such as {@code 500ms}, {@code 5min}, {@code 1.5h} or {@code 1h30m}. Only 0 needs no unit. */
    public static Optional<Duration> duration(String text) {
        String parts = text.strip();
        Matcher part = TIME_PART.matcher(parts);
        BigDecimal millis = BigDecimal.ZERO;
        int end = 0;
        for (; part.find(); end = part.end()) {
            Optional<Duration> unit = timeUnit(part.group(2));
            if (unit.isEmpty()) {
                return Optional.empty();
            }
            millis = millis.add(new BigDecimal(part.group(1))
                    .multiply(BigDecimal.valueOf(unit.get().toMillis())));
        }
        boolean isValid = parts.equals("0") || (end > 0 && end == parts.length());
        return isValid ? exactly(millis).map(Duration::ofMillis) : Optional.empty();
    }

    /** An upper-case M is refused, because it means months in other programs. */
    private static Optional<Duration> timeUnit(String name) {
        return Optional.ofNullable(
                switch (name.equals("M") ? "" : name.toLowerCase(Locale.ROOT)) {
                    case "ms", "msec" -> Duration.ofMillis(1);
                    case "s", "sec", "secs", "second", "seconds" -> Duration.ofSeconds(1);
                    case "m", "min", "mins", "minute", "minutes" -> Duration.ofMinutes(1);
                    case "h", "hr", "hrs", "hour", "hours" -> Duration.ofHours(1);
                    case "d", "day", "days" -> Duration.ofDays(1);
                    case "w", "week", "weeks" -> Duration.ofDays(DAYS_PER_WEEK);
                    default -> null;
                });
    }

    private static Optional<Long> exactly(BigDecimal value) {
        try {
            return Optional.of(value.longValueExact());
        } catch (ArithmeticException fractionOrTooLarge) {
            return Optional.empty();
        }
    }

    /** The text of a size that {@link #bytes} reads, in the largest unit that makes it a whole number. */
    public static String text(long bytes) {
        return largestWhole(BYTES, bytes);
    }

    /** The text of a time that {@link #duration} reads, in the largest unit that makes it a whole number. Milliseconds count. */
    public static String text(Duration time) {
        Map<String, Long> millis = new HashMap<>();
        TIMES.forEach((unit, length) -> millis.put(unit, length.toMillis()));
        return largestWhole(millis, time.toMillis());
    }

    /** Formats a duration for display, rounded down: "95 s", "12 min", "30 h" or "5 d". */
    public static String describeTime(Duration time) {
        if (time.toMinutes() < 2) {
            return time.toSeconds() + " s";
        }
        if (time.toHours() < 2) {
            return time.toMinutes() + " min";
        }
        return time.toDays() < 2 ? time.toHours() + " h" : time.toDays() + " d";
    }

    private static String largestWhole(Map<String, Long> units, long amount) {
        return units.entrySet().stream()
                .filter(unit -> amount % unit.getValue() == 0 && (amount != 0 || unit.getValue() == 1))
                .max(Map.Entry.comparingByValue())
                .map(unit -> amount / unit.getValue() + unit.getKey())
                .orElseThrow();
    }

    /** Returns a number with its noun, whose plural ends in "s": {@code 1 chunk}, {@code 2 chunks}. */
    public static String count(long count, String noun) {
        return count(count, noun, noun + "s");
    }

    public static String count(long count, String singular, String plural) {
        return count + " " + (count == 1 ? singular : plural);
    }

    /** A human-readable size with about three digits: {@code 1.5 GiB}. */
    public static String describeBytes(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= 1024 && unit < UNITS.length - 1) {
            value /= 1024;
            unit++;
        }
        String pattern = unit == 0 || value >= 100 ? "%.0f %s" : "%.1f %s";
        return String.format(Locale.ROOT, pattern, value, UNITS[unit]);
    }
}
