package io.dbfs.client.model;

import io.dbfs.common.InodeId;
import java.util.List;

/**
 * Lock events that a cluster sends to a mount.
 *
 * @param grants requests that have been granted
 * @param inquiries to be answered once the locks of closed files are released
 */
public record LockEvents(List<Grant> grants, List<Inquiry> inquiries) {
    public LockEvents {
        grants = List.copyOf(grants);
        inquiries = List.copyOf(inquiries);
    }

    /** A granted request, and the current attributes of its file. */
    public record Grant(long ticket, ContentsAttributes contents) {}

    /** Another mount's request conflicts with locks of this one, whose files may already be closed. */
    public record Inquiry(long id, InodeId inode) {}
}
