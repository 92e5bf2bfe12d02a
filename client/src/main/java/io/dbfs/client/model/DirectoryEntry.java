package io.dbfs.client.model;

import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;

/**
 * A directory entry.
 *
 * @param cookie position to continue listing after this entry; increasing, from 16 on: the reader uses 0 to 15 for "." and ".."
 */
public record DirectoryEntry(Name name, InodeId inode, InodeType type, long cookie) {}
