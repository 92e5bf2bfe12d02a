package io.dbfs.search;

import com.google.protobuf.ByteString;
import io.dbfs.names.state.IndexedNames.NamedInode;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.search.IndexedInode.Contents;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field.Store;
import org.apache.lucene.document.LongField;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.Term;
import org.apache.lucene.util.BytesRef;

/** The fields of the index. Each name of an inode is a document. A change of them needs another {@link #VERSION}. */
final class Fields {
    /** An index with a different version is rebuilt. */
    static final String VERSION = "1";

    /** The inode number as a term. {@link #ID} has it as a value. */
    static final String INODE = "inode";

    static final String ID = "id";
    /** The name as bytes, for sorting and for verifying the matches of trigrams. */
    static final String NAME = "name";

    static final String GRAM = "gram";
    static final String DIRECTORY = "directory";
    /** The cookie of the directory entry. Together with the inode and the directory, it identifies a name. */
    static final String COOKIE = "cookie";

    static final String TYPE = "type";
    static final String UID = "uid";
    static final String GID = "gid";
    /** Only regular files have a size. */
    static final String SIZE = "size";

    static final String MTIME = "mtime";

    /** Missing from documents of release 0.3. They need no rebuild, because any change of a file replaces its documents. */
    static final String CTIME = "ctime";
    /** Each tag is indexed by its key, and by its key and value. */
    static final String TAG = "tag";
    /** The file's cluster, until that has reported the size and times. */
    static final String UNSIZED = "unsized";

    /** Longer values are indexed by their SHA-256: a term of the index has at most 32 KiB. */
    private static final int TAG_VALUE_MAX = 1024;

    private Fields() {}

    static List<Document> documents(IndexedInode inode) {
        return inode.names().stream().map(name -> document(inode, name)).toList();
    }

    private static Document document(IndexedInode indexed, NamedInode name) {
        Inode inode = indexed.inode();
        byte[] bytes = name.name().toByteArray();
        Document document = new Document();
        document.add(new StringField(INODE, id(inode.getId()), Store.NO));
        document.add(new NumericDocValuesField(ID, inode.getId()));
        document.add(new BinaryDocValuesField(NAME, new BytesRef(bytes)));
        Grams.of(NameText.fold(bytes)).forEach(gram -> document.add(new StringField(GRAM, gram, Store.NO)));
        document.add(new NumericDocValuesField(DIRECTORY, name.link().directory()));
        document.add(new NumericDocValuesField(COOKIE, name.link().cookie()));
        document.add(new StringField(TYPE, type(inode.getType()), Store.NO));
        document.add(new LongField(UID, Integer.toUnsignedLong(inode.getUid()), Store.NO));
        document.add(new LongField(GID, Integer.toUnsignedLong(inode.getGid()), Store.NO));
        addContents(document, indexed);
        indexed.tags().forEach((key, value) -> {
            document.add(new StringField(TAG, tag(key), Store.NO));
            document.add(new StringField(TAG, tag(key, value), Store.NO));
        });
        return document;
    }

    private static void addContents(Document document, IndexedInode indexed) {
        Inode inode = indexed.inode();
        long mtime = indexed.contents().map(Contents::mtimeNanos).orElse(inode.getMtimeNanos());
        document.add(new LongField(MTIME, mtime, Store.NO));
        long written = indexed.contents().map(Contents::ctimeNanos).orElse(0L);
        document.add(new LongField(CTIME, Math.max(written, inode.getCtimeNanos()), Store.NO));
        if (inode.getType() == InodeType.REGULAR) {
            indexed.contents()
                    .ifPresentOrElse(
                            contents -> document.add(new LongField(SIZE, contents.size(), Store.NO)),
                            () -> document.add(new StringField(UNSIZED, cluster(inode.getHomeCluster()), Store.NO)));
        }
    }

    /** Finds all names of an inode. */
    static Term inode(long id) {
        return new Term(INODE, id(id));
    }

    private static BytesRef id(long id) {
        return new BytesRef(ByteBuffer.allocate(Long.BYTES).putLong(id).array());
    }

    static String type(InodeType type) {
        return Integer.toString(type.getNumber());
    }

    static String cluster(int id) {
        return Integer.toString(id);
    }

    /** The term of a tag with any value. */
    static BytesRef tag(ByteString key) {
        return new BytesRef(key.toByteArray());
    }

    /** The term of a tag with this value. No key has a zero byte. */
    static BytesRef tag(ByteString key, ByteString value) {
        ByteString told = value.size() <= TAG_VALUE_MAX ? value : ByteString.copyFrom(digest(value));
        return new BytesRef(
                key.concat(ByteString.copyFrom(new byte[1])).concat(told).toByteArray());
    }

    private static byte[] digest(ByteString value) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(value.toByteArray());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JRE has SHA-256", e);
        }
    }
}
