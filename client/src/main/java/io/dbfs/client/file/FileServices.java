package io.dbfs.client.file;

import io.dbfs.client.coherence.KernelPages;
import io.dbfs.common.TimeSource;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.kept.KeptStore;

/**
 * Services shared by all open files of a mount.
 *
 * @param pool memory for written data that is not stored yet
 * @param budget memory for cached extents
 * @param kernelPages versions of the kernel's cached pages
 * @param contents cached attributes, updated together with an open file's state
 * @param store keeps uncommitted writes for the next daemon
 * @param errors losses that outlive the last close of their files
 */
// Not grouped: each is a service of the mount that all files share.
public record FileServices(
        BufferPool pool,
        HeapBudget budget,
        WriteLimits limits,
        KernelPages kernelPages,
        ContentsCache contents,
        TimeSource time,
        KeptStore store,
        UnseenErrors errors) {}
