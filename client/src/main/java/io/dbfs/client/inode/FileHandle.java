package io.dbfs.client.inode;

import io.dbfs.client.coherence.PageInvalidation;
import io.dbfs.client.contents.ReadAhead;
import io.dbfs.client.contents.WriteErrors;

/**
 * One open(2) of a regular file.
 *
 * @param flags the flags of the open; each write has its own
 * @param directIo whether the kernel bypasses its page cache for this handle
 * @param invalidation the removal of outdated pages, which is complete when this open has returned
 * @param namesSync makes the mount's namespace changes durable
 */
public record FileHandle(
        OpenFile file,
        OpenFlags flags,
        boolean directIo,
        PageInvalidation invalidation,
        ReadAhead readAhead,
        WriteErrors.Cursor errors,
        Runnable namesSync,
        DropBehind dropBehind) {
    /** Whether a read or write with these flags goes through the kernel's page cache. */
    public boolean usesPages(OpenFlags current) {
        return !directIo && !current.isDirect();
    }
}
