package io.dbfs.search;

import io.dbfs.machine.ReplicatedGroup;
import java.io.IOException;
import org.apache.lucene.store.Directory;

/** Opens and deletes the storage of the search index. */
public record SearchStorage(ReplicatedGroup names, Place place) implements IndexRunner.Storage<InodeIndexer> {
    /** Opens a Lucene directory, which the caller closes. */
    @FunctionalInterface
    public interface Place {
        Directory open() throws IOException;
    }

    @Override
    public InodeIndexer open(ClusterContents contents) throws IOException {
        return new InodeIndexer(names, contents, new NameStore(place.open()));
    }

    @Override
    public void delete() throws IOException {
        try (Directory directory = place.open()) {
            for (String file : directory.listAll()) {
                directory.deleteFile(file);
            }
        }
    }
}
