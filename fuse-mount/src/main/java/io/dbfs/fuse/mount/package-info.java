/**
 * Mounts and unmounts a filesystem with either adapter. Start with {@link Mounts}. {@link MountPoints} checks the
 * directory and removes dead mounts.
 */
@NullMarked
package io.dbfs.fuse.mount;

import org.jspecify.annotations.NullMarked;
