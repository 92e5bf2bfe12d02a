/**
 * Reads and writes the contents of open files. Start with {@link FileState}, which overlays the committed extents with
 * local writes. {@link FileReader} is the read path, and {@link FileWriter} is the write-back path, which uploads with
 * {@link ChunkUploader}, commits with {@link BatchCommitter} and syncs with {@link FileDurability}.
 */
@NullMarked
package io.dbfs.client.contents;

import org.jspecify.annotations.NullMarked;
