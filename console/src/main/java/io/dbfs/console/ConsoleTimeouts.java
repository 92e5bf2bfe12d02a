package io.dbfs.console;

import java.time.Duration;

/**
 * How long the console waits for other servers.
 *
 * @param login for the supernode during a login, and for the data that all sessions share
 * @param administration for an administrator's call; a request makes up to two of them
 * @param snapshot for an action on snapshots
 * @param files for a gateway
 */
public record ConsoleTimeouts(Duration login, Duration administration, Duration snapshot, Duration files) {
    /**
     * These timeouts fit within the time limit for an HTTP reply. The supernode tries to take a snapshot for six seconds
     * before it reports the reason for a failure.
     */
    public static final ConsoleTimeouts DEFAULT = new ConsoleTimeouts(
            Duration.ofSeconds(6), Duration.ofSeconds(3), Duration.ofSeconds(8), Duration.ofSeconds(4));
}
