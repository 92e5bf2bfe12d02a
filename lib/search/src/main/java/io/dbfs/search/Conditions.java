package io.dbfs.search;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.FindQuery;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.TagCondition;
import java.util.Arrays;
import java.util.function.Predicate;
import org.apache.lucene.document.LongField;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;

/** Translates a request into a query of the index. */
final class Conditions {
    private static final int TEXT_MAX = 255;
    private static final int GLOB_MAX = 1024;
    private static final int TAGS_MAX = 16;
    /** The relative costs of comparing a name, and of looking up a directory that may not be cached. */
    private static final float NAME_COST = 100;

    private static final float PLACE_COST = 1000;

    private final BooleanQuery.Builder all = new BooleanQuery.Builder().add(MatchAllDocsQuery.INSTANCE, Occur.FILTER);

    private Conditions() {}

    /** @throws FsException EINVAL if the query is invalid */
    static Query of(FindQuery query, Places places) {
        Conditions conditions = new Conditions();
        conditions.addText(query.getText());
        conditions.addGlob(query.getGlob(), query.getIgnoreCase());
        conditions.addAttributes(query);
        conditions.addRanges(query);
        conditions.addTags(query);
        conditions.addPlaces(places);
        return conditions.all.build();
    }

    private void add(Query condition) {
        all.add(condition, Occur.FILTER);
    }

    private void addText(ByteString text) {
        if (text.isEmpty()) {
            return;
        }
        if (text.size() > TEXT_MAX) {
            throw invalid("text of " + text.size() + " bytes (expected: at most " + TEXT_MAX + ")");
        }
        byte[] folded = NameText.fold(text.toByteArray());
        add(Grams.query(Fields.GRAM, new Glob.Literal(folded, false)));
        if (folded.length > Grams.LENGTH) {
            addName(name -> contains(NameText.fold(name), folded));
        }
    }

    private static boolean contains(byte[] name, byte[] part) {
        for (int at = 0; at + part.length <= name.length; at++) {
            if (Arrays.equals(name, at, at + part.length, part, 0, part.length)) {
                return true;
            }
        }
        return false;
    }

    private void addGlob(ByteString pattern, boolean ignoresCase) {
        if (pattern.isEmpty()) {
            return;
        }
        if (pattern.size() > GLOB_MAX) {
            throw invalid("pattern of " + pattern.size() + " bytes (expected: at most " + GLOB_MAX + ")");
        }
        Glob glob = new Glob(pattern.toByteArray(), ignoresCase);
        glob.literals().forEach(part -> add(Grams.query(Fields.GRAM, part)));
        addName(glob::matches);
    }

    private void addName(Predicate<byte[]> condition) {
        add(new ValueQuery(NAME_COST, part -> {
            BinaryDocValues names = DocValues.getBinary(part, Fields.NAME);
            return document -> names.advanceExact(document) && condition.test(bytes(names.binaryValue()));
        }));
    }

    private static byte[] bytes(BytesRef value) {
        return Arrays.copyOfRange(value.bytes, value.offset, value.offset + value.length);
    }

    private void addAttributes(FindQuery query) {
        if (query.hasUid()) {
            add(LongField.newExactQuery(Fields.UID, Integer.toUnsignedLong(query.getUid())));
        }
        if (query.hasGid()) {
            add(LongField.newExactQuery(Fields.GID, Integer.toUnsignedLong(query.getGid())));
        }
        if (query.getTypesCount() > 0) {
            BooleanQuery.Builder any = new BooleanQuery.Builder();
            query.getTypesList().stream()
                    .filter(type -> type != InodeType.UNRECOGNIZED)
                    .distinct()
                    .forEach(type -> any.add(new TermQuery(new Term(Fields.TYPE, Fields.type(type))), Occur.SHOULD));
            add(any.build());
        }
    }

    private void addRanges(FindQuery query) {
        if (query.hasMinSize() || query.hasMaxSize()) {
            add(range(
                    Fields.SIZE,
                    query.getMinSize(),
                    query.hasMaxSize() && query.getMaxSize() >= 0 ? query.getMaxSize() : Long.MAX_VALUE));
        }
        if (query.hasModifiedFromNanos() || query.hasModifiedToNanos()) {
            add(range(
                    Fields.MTIME,
                    query.hasModifiedFromNanos() ? query.getModifiedFromNanos() : Long.MIN_VALUE,
                    query.hasModifiedToNanos() ? query.getModifiedToNanos() : Long.MAX_VALUE));
        }
    }

    private static Query range(String field, long from, long to) {
        if (from < 0 && field.equals(Fields.SIZE)) {
            throw invalid("no file is larger than " + Long.MAX_VALUE + " bytes");
        }
        if (from > to) {
            throw invalid(field + ": from " + from + " to " + to + " (expected: the lower bound first)");
        }
        return LongField.newRangeQuery(field, from, to);
    }

    private void addTags(FindQuery query) {
        if (query.getTagsCount() > TAGS_MAX) {
            throw invalid(query.getTagsCount() + " tags (expected: at most " + TAGS_MAX + ")");
        }
        for (TagCondition tag : query.getTagsList()) {
            BytesRef term = tag.hasValue() ? Fields.tag(tag.getKey(), tag.getValue()) : Fields.tag(tag.getKey());
            add(new TermQuery(new Term(Fields.TAG, term)));
        }
    }

    private void addPlaces(Places places) {
        add(new ValueQuery(PLACE_COST, part -> {
            NumericDocValues directories = DocValues.getNumeric(part, Fields.DIRECTORY);
            return document -> directories.advanceExact(document) && places.contains(directories.longValue());
        }));
    }

    private static FsException invalid(String reason) {
        return new FsException(Errno.EINVAL, reason);
    }
}
