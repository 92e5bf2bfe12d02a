package io.dbfs.console;

import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The pages of the console, which are served at {@code /api/NAME}. docs/console-api.md describes each. */
enum ConsolePage {
    STATUS(5),
    /** Shows a dead node within three seconds. The others are slower, to keep the console's cost low. */
    NODES(1),
    ACTIVITY(5),
    HISTORY(5),
    MOUNTS(5),
    TASKS(5),
    SLOW(5),
    TOKENS(5),
    CERTIFICATES(5),
    USERS(5),
    EXPORTS(5),
    AUDIT(5),
    AUDITS(5),
    EVENTS(5),
    SNAPSHOTS(5),
    USAGE(5),
    OWNERS(5),
    /** Takes one request forevery 250 quotas. */
    QUOTAS(15),
    FILES(0),
    FILE(0),
    SEARCH(0),
    CHANGES(0),
    TRANSFERS(0),
    FILE_SNAPSHOTS(0),
    VERSIONS(0),
    RESTORES(0),
    WHY(0);

    private final Duration interval;

    /** @param seconds the refresh interval, or 0 if the contents depend on the user */
    ConsolePage(int seconds) {
        interval = Duration.ofSeconds(seconds);
    }

    /** Returns whether all authorized users see the same data. The other pages show one user's files. */
    boolean isShared() {
        return !interval.isZero();
    }

    /** Returns the refresh interval for streams of this page. */
    Duration interval() {
        return interval;
    }

    /** Returns the name of the page in its URL. */
    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<ConsolePage> named(String name) {
        return Arrays.stream(values()).filter(page -> page.text().equals(name)).findFirst();
    }
}
