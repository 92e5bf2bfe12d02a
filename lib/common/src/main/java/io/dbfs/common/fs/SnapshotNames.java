package io.dbfs.common.fs;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of snapshots, and the times such as {@code @2026-12-25T14:02} that may be used in their place. */
public final class SnapshotNames {
    /** The default name of the unlisted directory that contains a directory's snapshots. */
    public static final String DIRECTORY = ".snapshots";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.:+-]{0,127}");
    private static final Pattern TIME = Pattern.compile(
            "@(?<date>\\d{4}-\\d\\d-\\d\\d)?(?:(?:(?<=@)|(?<!@)[T ])(?<time>\\d\\d:\\d\\d(?<seconds>:\\d\\d)?))?"
                    + "(?<zone>Z|[+-]\\d\\d:\\d\\d)?");

    private SnapshotNames() {}

    /** Whether a text is a valid name or time. */
    public static boolean isReference(String text) {
        return NAME.matcher(text).matches()
                || endOf(text, Instant.EPOCH.atZone(ZoneOffset.UTC)).isPresent();
    }

    /** Fails with EINVAL if a new snapshot cannot have this name. */
    public static void requireValid(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new FsException(
                    Errno.EINVAL,
                    "invalid snapshot name: use at most 128 ASCII letters, digits and the characters _ . : + -, and"
                            + " begin with a letter, a digit or _");
        }
    }

    /**
     * Finds a snapshot by its name, or the last one that was taken up to a time.
     *
     * @param snapshots oldest first
     * @param now supplies the date and time zone if the reference omits them
     */
    public static <S> Optional<S> find(
            List<S> snapshots,
            Function<S, String> name,
            Function<S, Instant> time,
            String reference,
            ZonedDateTime now) {
        Optional<Instant> end = endOf(reference, now);
        return snapshots.stream()
                .filter(snapshot -> end.isPresent()
                        ? time.apply(snapshot).isBefore(end.get())
                        : name.apply(snapshot).equals(reference))
                .reduce((earlier, later) -> later);
    }

    /** Returns the end of the day, minute or second that a reference names; empty if it is not a valid time. */
    public static Optional<Instant> endOf(String reference, ZonedDateTime now) {
        Matcher parts = TIME.matcher(reference);
        if (!parts.matches() || (parts.group("date") == null && parts.group("time") == null)) {
            return Optional.empty();
        }
        try {
            ZoneId zone = parts.group("zone") == null ? now.getZone() : ZoneOffset.of(parts.group("zone"));
            LocalDate date = parts.group("date") == null
                    ? now.withZoneSameInstant(zone).toLocalDate()
                    : LocalDate.parse(parts.group("date"));
            if (parts.group("time") == null) {
                return Optional.of(date.plusDays(1).atStartOfDay(zone).toInstant());
            }
            Instant start = date.atTime(LocalTime.parse(parts.group("time")))
                    .atZone(zone)
                    .toInstant();
            return Optional.of(start.plus(1, parts.group("seconds") == null ? ChronoUnit.MINUTES : ChronoUnit.SECONDS));
        } catch (DateTimeException outOfRange) {
            return Optional.empty();
        }
    }
}
