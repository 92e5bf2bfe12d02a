/** Attributes of inodes: merges identity, contents and uncommitted writes for stat(2). Uses {@code handle} and below. */
@NullMarked
package io.dbfs.client.inode;

import org.jspecify.annotations.NullMarked;
