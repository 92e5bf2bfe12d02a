/**
 * Binds the libfuse and C library functions that the adapters need to mount, unmount and access the FUSE device. Start
 * with {@link SessionMount} for the life cycle of a mount, and with {@link LibC} for the system calls.
 */
@NullMarked
package io.dbfs.fuse.libfuse;

import org.jspecify.annotations.NullMarked;
