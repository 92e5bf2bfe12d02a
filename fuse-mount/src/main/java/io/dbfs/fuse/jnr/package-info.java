/**
 * Adapts a filesystem to the path API of jnr-fuse and libfuse 2, which hides the kernel's inodes, so every path must be
 * resolved again. This adapter cannot support attributes of unlinked files, hard links as one inode, rename flags, or
 * names that are not UTF-8. Start with {@link JnrMounter} and {@link PathOperations}.
 */
@NullMarked
package io.dbfs.fuse.jnr;

import org.jspecify.annotations.NullMarked;
