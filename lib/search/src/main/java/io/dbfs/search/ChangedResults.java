package io.dbfs.search;

import io.dbfs.proto.FoundPosition;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.apache.lucene.document.LongField;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;

/**
 * Limits the results that have changed since a search started, so that it ends even if a program moves each one ahead of the position.
 * Omitting all of them would hide files that are merely being written, so the allowance is the number of matches.
 */
final class ChangedResults {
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
            next.setAllowance((searcher.timedOut() ? searcher.getIndexReader().numDocs() : matches) - changed);
        }
        return next.setStartedNanos(startedNanos).build();
    }
}
