package io.dbfs.client.operations;

import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.model.DirectoryPlace;
import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.OwnedPage;
import io.dbfs.common.Attributes;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.OwnerIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Asks the supernode's index of names. Thread-safe; blocks. */
public final class OwnedNames implements OwnerIndex {
    private final NamesClient names;
    private final AttributeService stats;

    public OwnedNames(NamesClient names, AttributeService stats) {
        this.names = names;
        this.stats = stats;
    }

    @Override
    public Page list(int uid, Optional<Position> after) {
        long stamp = stats.stamp();
        OwnedPage page = names.listOwned(uid, after);
        List<Attributes> attributes = attributes(page.inodes(), stamp);
        List<Owned> owned = new ArrayList<>();
        for (int i = 0; i < attributes.size(); i++) {
            EntryName name = page.names().get(i);
            owned.add(new Owned(name.parent(), name.name(), attributes.get(i)));
        }
        return new Page(owned, page.next());
    }

    @Override
    public List<Place> places(Set<InodeId> directories) {
        long stamp = stats.stamp();
        List<DirectoryPlace> found = names.places(directories);
        List<Attributes> attributes =
                attributes(found.stream().map(DirectoryPlace::directory).toList(), stamp);
        List<Place> places = new ArrayList<>();
        for (int i = 0; i < attributes.size(); i++) {
            places.add(new Place(
                    attributes.get(i), found.get(i).parent(), found.get(i).name()));
        }
        return places;
    }

    private List<Attributes> attributes(List<Identity> received, long stamp) {
        return stats.of(received.stream()
                .map(identity -> stats.updateFromIndex(identity, stamp))
                .toList());
    }
}
