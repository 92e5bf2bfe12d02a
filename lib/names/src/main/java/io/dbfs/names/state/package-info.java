/**
 * The tables of the namespace and their limits: directories, entries, inodes, xattrs, orphans, sessions and clusters, read and
 * changed in a transaction.
 */
@NullMarked
package io.dbfs.names.state;

import org.jspecify.annotations.NullMarked;
