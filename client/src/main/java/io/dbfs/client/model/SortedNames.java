package io.dbfs.client.model;

import java.util.List;
import io.dbfs.common.Name;

/**
 * A page of directory entries in the order of keys, as the supernode knows them.
 *
 * @param end this is the last page
 */
public record SortedNames(List<Named> entries, boolean end) {
    /** @param xattrValues one for each requested name; empty if the inode has no such attribute */
    public record Named(Name name, Identity identity, List<byte[]> xattrValues) {}
}
