/**
 * Implements the kernel's FUSE protocol (7.31 and newer, {@code linux/fuse.h}) directly on the device, and uses libfuse
 * only to mount. Start with {@link KernelMounter}. {@link Workers} reads the requests, and {@link Dispatcher} passes
 * them to handlers, which read and write fields in the order of the kernel's structs.
 */
@NullMarked
package io.dbfs.fuse.kernel;

import org.jspecify.annotations.NullMarked;
