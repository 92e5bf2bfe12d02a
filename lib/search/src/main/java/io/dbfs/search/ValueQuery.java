package io.dbfs.search;

import java.io.IOException;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.ConstantScoreScorer;
import org.apache.lucene.search.ConstantScoreWeight;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.QueryVisitor;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.ScorerSupplier;
import org.apache.lucene.search.TwoPhaseIterator;
import org.apache.lucene.search.Weight;
import org.jspecify.annotations.Nullable;

/** Checks a stored value of each name that has passed the other conditions. */
final class ValueQuery extends Query {
    private final float cost;
    private final Values values;

    /** @param cost of one check, in simple operations: cheaper conditions are checked first */
    ValueQuery(float cost, Values values) {
        this.cost = cost;
        this.values = values;
    }

    /** The values of a part of the index. */
    @FunctionalInterface
    interface Values {
        Check of(LeafReader part) throws IOException;
    }

    /** The condition. */
    @FunctionalInterface
    interface Check {
        /** Called with rising document numbers. */
        boolean matches(int document) throws IOException;
    }

    @Override
    public Weight createWeight(IndexSearcher searcher, ScoreMode mode, float boost) {
        return new ConstantScoreWeight(this, boost) {
            @Override
            public ScorerSupplier scorerSupplier(LeafReaderContext part) throws IOException {
                return new DefaultScorerSupplier(new ConstantScoreScorer(score(), mode, checked(part.reader())));
            }

            @Override
            public boolean isCacheable(LeafReaderContext part) {
                return false;
            }
        };
    }

    private TwoPhaseIterator checked(LeafReader part) throws IOException {
        DocIdSetIterator all = DocIdSetIterator.all(part.maxDoc());
        Check check = values.of(part);
        return new TwoPhaseIterator(all) {
            @Override
            public boolean matches() throws IOException {
                return check.matches(all.docID());
            }

            @Override
            public float matchCost() {
                return cost;
            }
        };
    }

    @Override
    public String toString(String field) {
        return "values";
    }

    @Override
    public void visit(QueryVisitor visitor) {
        visitor.visitLeaf(this);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
