package io.dbfs.search;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.FindReply;
import io.dbfs.proto.FindRequest;
import io.dbfs.proto.FoundName;
import io.dbfs.proto.FoundPosition;
import io.dbfs.proto.InodeType;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.lucene.document.LongField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.FieldDoc;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TopFieldDocs;

/** Answers one request from the index. Used by one thread. */
final class Finder {
    static final int LIMIT_MAX = 1000;

    private final NamesReader names;
    private final FindRequest request;
    private final long nowNanos;
    private final BooleanSupplier isOver;

    /**
     * @param names as new as the index, or newer
     * @param nowNanos the time of the wall clock
     * @param isOver whether it has taken too long
     */
    Finder(NamesReader names, FindRequest request, long nowNanos, BooleanSupplier isOver) {
        this.names = names;
        this.request = request;
        this.nowNanos = nowNanos;
        this.isOver = isOver;
    }

    /**
     * Searches the current contents of an index.
     *
     * @throws FsException EINVAL if the request is invalid or takes too long
     */
    FindReply find(DirectoryReader reader) throws IOException {
        int limit = request.getLimit();
        if (limit < 1 || limit > LIMIT_MAX) {
            throw new FsException(
                    Errno.EINVAL, "limit: " + Integer.toUnsignedString(limit) + " (expected: 1 to " + LIMIT_MAX + ")");
        }
        Places places = new Places(
                names,
                request.getQuery().getBelow(),
                request.hasViewer() ? Optional.of(request.getViewer()) : Optional.empty());
        Query query = Conditions.of(request.getQuery(), places);
        Order order = new Order(request);
        FieldDoc after = order.after(Math.max(0, reader.maxDoc() - 1));
        FindReply.Builder reply = FindReply.newBuilder();
        if (reader.maxDoc() == 0) {
            return reply.build();
        }
        IndexSearcher searcher = new IndexSearcher(reader);
        searcher.setQueryCache(null);
        searcher.setTimeout(isOver::getAsBoolean);
        ChangedResults changed = new ChangedResults(Order.parse(request.getAfter()), nowNanos);
        TopFieldDocs found = searcher.searchAfter(after, changed.restrict(query), limit, order.sort(), false);
        if (searcher.timedOut()) {
            throw new FsException(Errno.EINVAL, "the search matches too many files to finish in time; add conditions");
        }
        for (ScoreDoc each : found.scoreDocs) {
            name(reader, each.doc).ifPresent(reply::addNames);
        }
        if (found.scoreDocs.length == limit) {
            FoundPosition.Builder next = order.position((FieldDoc) found.scoreDocs[limit - 1]);
            reply.setNext(changed.deduct(searcher, query, found.scoreDocs, next).toByteString());
        }
        return reply.build();
    }

    /** Empty if the inode has been deleted meanwhile. */
    private Optional<FoundName> name(DirectoryReader reader, int document) {
        StoredName stored = StoredName.of(reader, document);
        return names.inode(new InodeId(stored.number(Fields.ID)))
                .map(inode -> FoundName.newBuilder()
                        .setInode(inode)
                        .setDirectory(stored.number(Fields.DIRECTORY))
                        .setName(stored.name())
                        .setSize(inode.getType() == InodeType.REGULAR ? stored.range(Fields.SIZE) : inode.getSize())
                        .setMtimeNanos(stored.range(Fields.MTIME))
                        .build());
    }

    /**
     * Limits the results that have changed since a search started, so that it ends even if a program moves each one ahead of the position.
     * Omitting all of them would hide files that are merely being written, so the allowance is the number of matches.
     */
    private static final class ChangedResults {
        /** A ctime further in the future comes from a clock that was wrong, and does not indicate a recent change. */
        private static final long CLOCK_SKEW_NANOS = TimeUnit.MINUTES.toNanos(1);

        private final FoundPosition from;
        private final long startedNanos;
        private final long latestNanos;

        ChangedResults(FoundPosition from, long nowNanos) {
            this.from = from;
            this.startedNanos = from.getStartedNanos() == 0 ? nowNanos : from.getStartedNanos();
            this.latestNanos = nowNanos + CLOCK_SKEW_NANOS;
        }

        /** Excludes changed files from a query once the allowance is used up. */
        Query restrict(Query query) {
            if (!from.hasAllowance() || from.getAllowance() > 0) {
                return query;
            }
            return new BooleanQuery.Builder()
                    .add(query, Occur.FILTER)
                    .add(LongField.newRangeQuery(Fields.CTIME, startedNanos + 1, latestNanos), Occur.MUST_NOT)
                    .build();
        }

        /** Deducts a page from the allowance, and adds the result to the position that follows the page. */
        FoundPosition deduct(IndexSearcher searcher, Query query, ScoreDoc[] page, FoundPosition.Builder next)
                throws IOException {
            long changed = Arrays.stream(page)
                    .mapToLong(found ->
                            StoredName.of(searcher.getIndexReader(), found.doc).range(Fields.CTIME))
                    .filter(ctime -> ctime > startedNanos && ctime <= latestNanos)
                    .count();
            if (from.hasAllowance()) {
                next.setAllowance(from.getAllowance() - changed);
            } else if (changed > 0) {
                // Counting can take as long as a page, so searches of unchanged files avoid it.
                int matches = searcher.count(query);
                next.setAllowance(
                        (searcher.timedOut() ? searcher.getIndexReader().numDocs() : matches) - changed);
            }
            return next.setStartedNanos(startedNanos).build();
        }
    }
}
