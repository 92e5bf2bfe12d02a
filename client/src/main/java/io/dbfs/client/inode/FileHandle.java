package io.dbfs.client.inode;

import io.dbfs.client.contents.ReadAhead;
import io.dbfs.client.contents.WriteErrors;

/**
 * One open(2) of a regular file.
 *
 * @param flags those of the open; each write has its own
 * @param directIo whether the kernel was told to bypass its page cache
 * @param namesSync makes the mount's changes of names durable
 */
public record FileHandle(
        OpenFile file,
        OpenFlags flags,
        boolean directIo,
        ReadAhead readAhead,
        WriteErrors.Cursor errors,
        Runnable namesSync,
        DropBehind dropBehind) {
    /** Whether a read or write with these flags goes through the kernel's page cache. */
    public boolean usesPages(OpenFlags current) {
        return !directIo && !current.isDirect();
    }
}
