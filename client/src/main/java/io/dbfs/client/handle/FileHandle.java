package io.dbfs.client.handle;

import io.dbfs.client.file.WriteErrors;
import io.dbfs.client.read.ReadAhead;

/**
 * One open(2) of a regular file.
 *
 * @param usesPages whether reads and writes go through the kernel's page cache
 * @param namesSync makes the mount's changes of names durable
 */
public record FileHandle(
        OpenFile file,
        OpenFlags flags,
        boolean usesPages,
        ReadAhead readAhead,
        WriteErrors.Cursor errors,
        Runnable namesSync,
        DropBehind dropBehind) {}
