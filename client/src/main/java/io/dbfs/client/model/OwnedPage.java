package io.dbfs.client.model;

import io.dbfs.common.fs.OwnerIndex.Position;
import java.util.List;
import java.util.Optional;

/**
 * A part of the names of what a user owns.
 *
 * @param names in the same order as {@code inodes}
 * @param next where the next part begins; empty at the end
 */
public record OwnedPage(List<EntryName> names, List<Identity> inodes, Optional<Position> next) {
    public OwnedPage {
        names = List.copyOf(names);
        inodes = List.copyOf(inodes);
    }
}
