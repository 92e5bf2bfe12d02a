package io.dbfs.common.config;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses points in time as people type them. */
public final class Timestamps {
    /** The valid values, to follow "expected: ". */
    public static final String EXPECTED =
            "an age such as 90m, a date such as 2026-01-31, or a time such as '2026-01-31 12:00'";

    private static final Pattern DATE_TIME = Pattern.compile(
            "(?i)(\\d{4}-\\d\\d-\\d\\d)(?:[T ] *(\\d?\\d)(:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?) *(Z|UTC|[+-]\\d\\d(?::?\\d\\d)?)?)?");

    private Timestamps() {}

    /**
     * Parses an age such as {@code 90m} or {@code 2 days ago}, or a date with an optional time and offset.
     *
     * @param zone applies to a date or time without an offset
     */
    public static Optional<Instant> parse(String text, Instant now, ZoneId zone) {
        Matcher parts = DATE_TIME.matcher(text.strip());
        try {
            if (!parts.matches()) {
                return Quantities.duration(text.strip().replaceFirst(" +ago$", ""))
                        .map(now::minus);
            }
            LocalTime time = parts.group(2) == null
                    ? LocalTime.MIDNIGHT
                    : LocalTime.parse((parts.group(2).length() == 1 ? "0" : "") + parts.group(2) + parts.group(3));
            ZoneId named =
                    parts.group(4) == null ? zone : ZoneId.of(parts.group(4).toUpperCase(Locale.ROOT));
            return Optional.of(
                    LocalDate.parse(parts.group(1)).atTime(time).atZone(named).toInstant());
        } catch (DateTimeException | ArithmeticException outOfRange) {
            return Optional.empty();
        }
    }
}
