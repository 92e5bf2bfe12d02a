package io.dbfs.search;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.document.Document;
import org.apache.lucene.index.ConcurrentMergeScheduler;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.ReaderManager;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.TopDocs;
import org.apache.lucene.store.Directory;
import org.apache.lucene.util.IOUtils;

/**
 * The names in the index. One thread writes; any may read what was there at the last {@link #refresh}. Its memory is bounded: a write
 * buffer, and what the system caches of the files.
 */
public final class NameStore implements AutoCloseable {
    private static final double BUFFER_MIB = 16;
    private static final String VERSION_KEY = "version";

    private final Directory directory;
    private final IndexWriter writer;
    private final ReaderManager readers;

    /**
     * Opens what is in a directory; or an empty index, if there is none or one of another version. Closes the directory in the end.
     *
     * @throws IOException if it is damaged, or cannot be read
     */
    public NameStore(Directory directory) throws IOException {
        this.directory = directory;
        IndexWriter opened = null;
        try {
            opened = new IndexWriter(directory, settings());
            writer = opened;
            if (committed().isEmpty()) {
                writer.deleteAll();
            }
            readers = new ReaderManager(writer);
        } catch (IOException | RuntimeException e) {
            // Otherwise, the directory would stay locked.
            IOUtils.closeWhileHandlingException(opened, directory);
            throw e;
        }
    }

    private static IndexWriterConfig settings() {
        ConcurrentMergeScheduler merges = new ConcurrentMergeScheduler();
        merges.setMaxMergesAndThreads(2, 1);
        return new IndexWriterConfig()
                .setRAMBufferSizeMB(BUFFER_MIB)
                .setMergeScheduler(merges)
                .setCommitOnClose(false);
    }

    /** What was given to the last {@link #commit}; empty if there was none, or one of another version. */
    public Map<String, String> committed() {
        Map<String, String> data = new HashMap<>();
        Iterable<Map.Entry<String, String>> entries = writer.getLiveCommitData();
        if (entries != null) {
            entries.forEach(entry -> data.put(entry.getKey(), entry.getValue()));
        }
        return Fields.VERSION.equals(data.remove(VERSION_KEY)) ? data : Map.of();
    }

    /** Replaces what is known of an inode. */
    public void put(IndexedInode inode) throws IOException {
        List<Document> documents = Fields.documents(inode);
        if (documents.isEmpty()) {
            delete(inode.inode().getId());
        } else {
            writer.updateDocuments(Fields.inode(inode.inode().getId()), documents);
        }
    }

    /** Removes an inode with all its names. */
    public void delete(long inode) throws IOException {
        writer.deleteDocuments(Fields.inode(inode));
    }

    /** Returns at most {@code limit} files that were indexed before their cluster had reported their sizes. */
    public List<Long> unsized(int cluster, int limit) throws IOException {
        return read(reader -> {
            List<Long> files = new ArrayList<>();
            TopDocs found = new IndexSearcher(reader)
                    .search(new TermQuery(new Term(Fields.UNSIZED, Fields.cluster(cluster))), limit);
            for (ScoreDoc each : found.scoreDocs) {
                files.add(StoredName.of(reader, each.doc).number(Fields.ID));
            }
            return files;
        });
    }

    /** Removes everything. */
    public void clear() throws IOException {
        writer.deleteAll();
    }

    /** Lets readers see what has been written. */
    public void refresh() throws IOException {
        readers.maybeRefreshBlocking();
    }

    /** Makes the index durable, together with the data that is needed to resume. */
    public void commit(Map<String, String> data) throws IOException {
        Map<String, String> versioned = new HashMap<>(data);
        versioned.put(VERSION_KEY, Fields.VERSION);
        writer.setLiveCommitData(versioned.entrySet());
        writer.commit();
    }

    /** Runs a query on the index as of the last refresh. */
    public <R> R read(Reading<R> query) throws IOException {
        DirectoryReader reader = readers.acquire();
        try {
            return query.on(reader);
        } finally {
            readers.release(reader);
        }
    }

    /** A query. */
    @FunctionalInterface
    public interface Reading<R> {
        /** The reader is closed afterwards. */
        R on(DirectoryReader reader) throws IOException;
    }

    /** Returns the number of names as of the last refresh. */
    public long names() throws IOException {
        return read(DirectoryReader::numDocs);
    }

    /** Returns the size of the index on disk. */
    public long bytes() throws IOException {
        long bytes = 0;
        for (String file : directory.listAll()) {
            bytes += directory.fileLength(file);
        }
        return bytes;
    }

    /** Discards uncommitted changes. */
    @Override
    public void close() throws IOException {
        try (directory;
                writer;
                readers) {
            writer.rollback();
        }
    }
}
