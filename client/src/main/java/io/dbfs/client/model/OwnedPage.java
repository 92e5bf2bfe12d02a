package io.dbfs.client.model;

import io.dbfs.common.fs.OwnerIndex.Position;
import java.util.List;
import java.util.Optional;

/**
 * One page of the names of a user's inodes.
 *
 * @param names in the same order as {@code inodes}
 * @param next the start of the next page; empty after the last one
 */
public record OwnedPage(List<EntryName> names, List<Identity> inodes, Optional<Position> next) {
    public OwnedPage {
        names = List.copyOf(names);
        inodes = List.copyOf(inodes);
    }
}
