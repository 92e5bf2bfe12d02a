package io.dbfs.client.model;

import java.time.Instant;
import java.util.Optional;

/**
 * Describes a mount in the system's status.
 *
 * @param host is also used to prefer nearby replicas
 * @param restarts empty if the mount has no keeper
 */
public record MountIdentity(String host, String mountPoint, String version, Optional<Restarts> restarts) {
    /** Describes a mount without a keeper. */
    public MountIdentity(String host, String mountPoint, String version) {
        this(host, mountPoint, version, Optional.empty());
    }

    /** How often the keeper of a mount has replaced its daemon. */
    public record Restarts(int crashes, int reloads, Optional<Instant> lastCrash) {}
}
