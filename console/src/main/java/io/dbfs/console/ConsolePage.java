package io.dbfs.console;

import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What the console shows and changes: {@code /api/NAME}. docs/console-api.md describes each. */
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
    /** Takes one request for every 250 quotas. */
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

    /** @param seconds between two reads; 0 if everybody sees something else */
    ConsolePage(int seconds) {
        interval = Duration.ofSeconds(seconds);
    }

    /** Whether all who may see it see the same. Others are about the files of one person. */
    boolean isShared() {
        return !interval.isZero();
    }

    /** Between two reads for those who follow it. */
    Duration interval() {
        return interval;
    }

    /** As in the path of its address. */
    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<ConsolePage> named(String name) {
        return Arrays.stream(values()).filter(page -> page.text().equals(name)).findFirst();
    }
}
