package io.dbfs.search;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.PrefixQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;

/**
 * The trigrams of a name in lower case. Two zero bytes are appended to the name, so that every shorter substring is the
 * prefix of a trigram.
 */
final class Grams {
    /** The length of a trigram in bytes. */
    static final int LENGTH = 3;

    private Grams() {}

    /** The grams of a folded name, one for each byte. */
    static List<BytesRef> of(byte[] folded) {
        return cut(Arrays.copyOf(folded, folded.length + LENGTH - 1));
    }

    private static List<BytesRef> cut(byte[] text) {
        return IntStream.rangeClosed(0, text.length - LENGTH)
                .mapToObj(at -> new BytesRef(text, at, LENGTH))
                .toList();
    }

    /** Returns a query for the names that contain this substring. It can have false positives. */
    static Query query(String field, Glob.Literal part) {
        byte[] text = part.isEnd() ? Arrays.copyOf(part.folded(), part.folded().length + LENGTH - 1) : part.folded();
        if (text.length < LENGTH) {
            return new PrefixQuery(new Term(field, new BytesRef(text)));
        }
        BooleanQuery.Builder all = new BooleanQuery.Builder();
        cut(text).stream().distinct().forEach(gram -> all.add(new TermQuery(new Term(field, gram)), Occur.FILTER));
        return all.build();
    }
}
