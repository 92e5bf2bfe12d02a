package io.dbfs.supernode;

import java.time.Duration;
import java.util.Optional;

/**
 * The supernode's timeouts for unreachable peers.
 *
 * @param session the time after which a mount's session expires
 * @param cluster the time after which a cluster fails over to its mirror; empty if failover is manual
 */
record Timeouts(Duration session, Optional<Duration> cluster) {}
