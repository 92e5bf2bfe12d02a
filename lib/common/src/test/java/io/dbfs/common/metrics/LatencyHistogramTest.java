package io.dbfs.common.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class LatencyHistogramTest {
    @Test
    void aDurationIsCountedInTheSmallestBucketThatHoldsIt() {
        for (int bucket = 0; bucket < LatencyHistogram.BUCKETS; bucket++) {
            LatencyHistogram histogram = new LatencyHistogram();
            histogram.record(LatencyHistogram.boundNanos(bucket));
            histogram.record(LatencyHistogram.boundNanos(bucket) + 1);
            assertEquals(1, histogram.count(bucket), "up to the bound of " + bucket);
            assertEquals(1, histogram.count(bucket + 1), "above the bound of " + bucket);
            assertEquals(2 * LatencyHistogram.boundNanos(bucket) + 1, histogram.totalNanos());
        }
    }

    @Test
    void theLastBucketHasAllThatIsLonger() {
        LatencyHistogram histogram = new LatencyHistogram();
        histogram.record(Long.MAX_VALUE);
        assertEquals(1, histogram.count(LatencyHistogram.BUCKETS));
    }

    @Test
    void aClockThatWentBackCountsAsNoTime() {
        LatencyHistogram histogram = new LatencyHistogram();
        histogram.record(-5);
        assertEquals(1, histogram.count(0));
        assertEquals(0, histogram.totalNanos());
    }
}
