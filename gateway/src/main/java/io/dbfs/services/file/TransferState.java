package io.dbfs.services.file;

import io.dbfs.common.InodeId;

/**
 * A transfer, as any gateway sees it.
 *
 * @param id names it in requests
 * @param inode of the file, also when it is complete
 * @param uid whose it is
 * @param committedBytes bytes on the disks of two nodes
 * @param begunNanos since the epoch, as is {@code expiresNanos}
 */
public record TransferState(
        String id,
        Destination destination,
        InodeId inode,
        int uid,
        long committedBytes,
        long begunNanos,
        long expiresNanos) {}
