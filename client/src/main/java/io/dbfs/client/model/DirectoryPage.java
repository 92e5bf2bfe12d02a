package io.dbfs.client.model;

import io.dbfs.common.InodeId;
import java.util.List;

/**
 * A page of directory entries, ordered by cookie.
 *
 * @param parent the parent directory; the root is its own parent
 * @param identities of the entries, one each; empty if they were not requested
 * @param end this is the last page
 * @param lastCookie an upper bound of all cookies in the directory when the page was read; 0 if the supernode is too old to report it
 */
public record DirectoryPage(
        InodeId parent, List<DirectoryEntry> entries, List<Identity> identities, boolean end, long lastCookie) {
    public DirectoryPage {
        entries = List.copyOf(entries);
        identities = List.copyOf(identities);
        if (!identities.isEmpty() && identities.size() != entries.size()) {
            throw new IllegalArgumentException(identities.size() + " identities of " + entries.size() + " entries");
        }
    }

    /** The same entries without their identities. */
    public DirectoryPage withoutIdentities() {
        return new DirectoryPage(parent, entries, List.of(), end, lastCookie);
    }
}
