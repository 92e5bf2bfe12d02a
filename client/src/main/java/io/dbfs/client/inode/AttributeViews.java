package io.dbfs.client.inode;

import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.Identity;
import io.dbfs.common.Attributes;

/** Merges an inode's identity and contents' attributes into those of stat(2). */
public final class AttributeViews {
    private AttributeViews() {}

    /** {@code contents} is ignored unless the inode is a regular file with a record in its cluster. */
    public static Attributes merge(Identity identity, ContentsAttributes contents) {
        boolean own = identity.isRegular() && contents.exists();
        return new Attributes(
                identity.inode(),
                identity.type(),
                identity.mode(),
                identity.uid(),
                identity.gid(),
                identity.linkCount(),
                identity.device(),
                own ? contents.sizeBytes() : identity.sizeBytes(),
                own ? contents.allocatedBytes() : 0,
                own ? contents.atimeNanos() : identity.atimeNanos(),
                own ? contents.mtimeNanos() : identity.mtimeNanos(),
                own ? Math.max(identity.ctimeNanos(), contents.ctimeNanos()) : identity.ctimeNanos(),
                identity.birthNanos());
    }
}
