package io.dbfs.test.bench.report;

import java.util.List;

/**
 * A time that two mounts take, such as until one shows what the other has changed.
 *
 * @param samples how often it was measured
 */
public record LatencyRow(String suite, String id, String label, int samples, double median, double late, double most) {
    static final String UNIT = "ms";
    /** The share of samples that were not later than {@link #late}. */
    static final double LATE_SHARE = 0.95;

    /** Of milliseconds in ascending order. */
    public static LatencyRow of(String suite, String id, String label, List<Double> sorted) {
        int count = sorted.size();
        return new LatencyRow(
                suite,
                id,
                label,
                count,
                sorted.get(count / 2),
                sorted.get((int) ((count - 1) * LATE_SHARE)),
                sorted.get(count - 1));
    }
}
