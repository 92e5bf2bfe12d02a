/**
 * Defines the filesystem interface, which works on inodes, handles and names as bytes. Kernel adapters call it, and the
 * client implements it. Start with {@link FileSystem}.
 */
@NullMarked
package io.dbfs.common.fs;

import org.jspecify.annotations.NullMarked;
