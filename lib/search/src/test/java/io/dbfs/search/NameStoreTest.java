package io.dbfs.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.dbfs.names.state.IndexedNames.NamedInode;
import io.dbfs.names.state.NamesTables.Link;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.lucene.document.Document;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.store.FSDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is left of an index after the process has ended. */
final class NameStoreTest {
    @TempDir
    Path directory;

    private static IndexedInode file(long id) {
        Inode inode = Inode.newBuilder()
                .setId(id)
                .setType(InodeType.REGULAR)
                .setHomeCluster(3)
                .build();
        NamedInode name = new NamedInode(inode, new Link(id, 1, id), ByteString.copyFromUtf8("f" + id));
        return new IndexedInode(inode, List.of(name), Map.of(), Optional.empty());
    }

    @Test
    void whatWasCommittedIsThereAndNothingElse() throws IOException {
        try (NameStore store = new NameStore(FSDirectory.open(directory))) {
            assertEquals(Map.of(), store.committed());
            store.put(file(2));
            store.commit(Map.of("position", "7"));
            store.put(file(3));
            store.refresh();
            assertEquals(2, store.names());
        }
        try (NameStore store = new NameStore(FSDirectory.open(directory))) {
            assertEquals(Map.of("position", "7"), store.committed());
            assertEquals(List.of(2L), store.unsized(3, 10));
        }
    }

    @Test
    void anIndexOfAnotherVersionIsEmptied() throws IOException {
        try (IndexWriter writer = new IndexWriter(FSDirectory.open(directory), new IndexWriterConfig())) {
            writer.addDocument(new Document());
            writer.setLiveCommitData(
                    Map.of("version", "another", "position", "7").entrySet());
            writer.commit();
        }
        try (NameStore store = new NameStore(FSDirectory.open(directory))) {
            assertEquals(Map.of(), store.committed());
            assertEquals(0, store.names());
        }
    }

    @Test
    void aDamagedIndexCannotBeOpened() throws IOException {
        try (NameStore store = new NameStore(FSDirectory.open(directory))) {
            store.put(file(2));
            store.commit(Map.of());
        }
        try (var files = Files.newDirectoryStream(directory, "segments_*")) {
            for (Path file : files) {
                Files.writeString(file, "damaged");
            }
        }
        FSDirectory damaged = FSDirectory.open(directory);
        assertThrows(IOException.class, () -> new NameStore(damaged));
    }
}
