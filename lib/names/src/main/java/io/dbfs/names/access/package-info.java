/** Permission rules of POSIX access lists, capabilities and inode flags. */
@NullMarked
package io.dbfs.names.access;

import org.jspecify.annotations.NullMarked;
