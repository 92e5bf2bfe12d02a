package io.dbfs.client.model;

import io.dbfs.common.InodeId;
import java.util.List;
import java.util.Set;

/**
 * A message of a group's invalidation stream.
 *
 * @param ping the newest ping received by the group; 0: this message is not a reply
 * @param number sequence number of messages that invalidate something, from 1; 0: this one does not
 * @param everything the whole cache is invalid
 * @param inodes of the supernode: inodes whose identity changed, and directories whose entries did; of a cluster: files
 *     whose contents or attributes changed
 * @param entries names that were created, removed, or now refer to another inode
 * @param directories directories whose cached names are all invalid
 * @param permissions inodes for which a change of permissions waits until the kernel has dropped them; part of
 *     {@code inodes} or {@code everything}
 */
public record Invalidations(
        long ping,
        long number,
        boolean everything,
        List<InodeId> inodes,
        List<EntryName> entries,
        List<InodeId> directories,
        Set<InodeId> permissions) {
    public Invalidations {
        inodes = List.copyOf(inodes);
        entries = List.copyOf(entries);
        directories = List.copyOf(directories);
        permissions = Set.copyOf(permissions);
    }
}
