package io.dbfs.client.model;

import java.time.Instant;
import java.util.Optional;

/** How often the keeper of a mount has replaced its daemon. */
public record Restarts(int crashes, int reloads, Optional<Instant> lastCrash) {}
