/**
 * Gives commands access to the local host's settings, certificates, users, processes and systemd units. Start with
 * {@link SystemFinder} and {@link HostCertificate}, which select the system and the identity of a command.
 * {@link Background}, {@link Stopper} and {@link ServerUnit} start and stop processes.
 */
@NullMarked
package io.dbfs.host;

import org.jspecify.annotations.NullMarked;
