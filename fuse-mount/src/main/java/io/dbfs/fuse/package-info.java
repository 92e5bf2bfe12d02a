/**
 * Contains the types and rules shared by the two adapters between the kernel and {@link io.dbfs.common.fs.FileSystem}.
 * Start with {@link Mount} and {@link MountOptions}.
 */
@NullMarked
package io.dbfs.fuse;

import org.jspecify.annotations.NullMarked;
