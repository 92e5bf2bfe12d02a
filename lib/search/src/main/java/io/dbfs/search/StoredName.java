package io.dbfs.search;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.index.SortedNumericDocValues;
import org.apache.lucene.util.BytesRef;

/** The stored values of one name. */
final class StoredName {
    private final LeafReader part;
    private final int document;

    private StoredName(LeafReader part, int document) {
        this.part = part;
        this.document = document;
    }

    /** Reads a document by its number in the whole index. */
    static StoredName of(IndexReader index, int document) {
        LeafReaderContext part = index.leaves().get(ReaderUtil.subIndex(document, index.leaves()));
        return new StoredName(part.reader(), document - part.docBase);
    }

    ByteString name() {
        try {
            BinaryDocValues names = DocValues.getBinary(part, Fields.NAME);
            if (!names.advanceExact(document)) {
                return ByteString.EMPTY;
            }
            BytesRef name = names.binaryValue();
            return ByteString.copyFrom(name.bytes, name.offset, name.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a numeric field, or 0 if it is absent. */
    long number(String field) {
        try {
            NumericDocValues values = DocValues.getNumeric(part, field);
            return values.advanceExact(document) ? values.longValue() : 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A value that can also be searched by range; 0 if it has none. */
    long range(String field) {
        try {
            SortedNumericDocValues values = DocValues.getSortedNumeric(part, field);
            return values.advanceExact(document) ? values.nextValue() : 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
