/**
 * Sets up the certificates, configuration, services and mounts of a host. Start with {@link HostSetup}, which creates
 * or joins a system, and {@link HostDeparture}, which leaves it. {@link PersistentMountSetup} adds mounts to fstab, and
 * {@link HostBackups} creates and restores metadata backups.
 */
@NullMarked
package io.dbfs.setup;

import org.jspecify.annotations.NullMarked;
