package io.dbfs.client.model;

import io.dbfs.common.InodeId;
import java.util.List;

/**
 * Lock events that a cluster sends to a mount.
 *
 * @param grants requests that have been granted
 * @param inquiries to be answered once the locks of closed files are released
 * @param recallsAll whether every delegation must be returned
 */
public record LockEvents(List<Grant> grants, List<Inquiry> inquiries, boolean recallsAll) {
    public LockEvents {
        grants = List.copyOf(grants);
        inquiries = List.copyOf(inquiries);
    }

    /**
     * A granted request, and the attributes of its file.
     *
     * @param local whether this mount has granted it; the attributes are then from the start of the delegation
     */
    public record Grant(long ticket, ContentsAttributes contents, boolean local) {}

    /**
     * Another mount's request conflicts with locks of this one, whose files may already be closed.
     *
     * @param delegation the delegation to return, or 0
     */
    public record Inquiry(long id, InodeId inode, long delegation) {}
}
