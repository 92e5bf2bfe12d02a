/**
 * Manages the life cycle of a long-running process. Start with {@link ShutdownSequence}. {@link RunDirectory} lets
 * commands find running daemons, and {@link SystemdNotifier} reports their state to systemd.
 */
@NullMarked
package io.dbfs.daemon.process;

import org.jspecify.annotations.NullMarked;
