package io.dbfs.supernode;

import java.time.Duration;
import java.util.Optional;

/**
 * How long the supernode waits for those that are silent.
 *
 * @param session for a mount, before its session ends
 * @param cluster for a cluster that has a mirror, before that replaces it; empty: until an administrator says so
 */
record Timeouts(Duration session, Optional<Duration> cluster) {}
