package io.dbfs.bench;

import java.util.ArrayList;
import java.util.List;

/** The values of one figure, in the order of their rounds. */
final class Samples {
    private final List<Double> values = new ArrayList<>();

    void add(double value) {
        values.add(value);
    }

    List<Double> values() {
        return List.copyOf(values);
    }

    double median() {
        return quantile(0.5);
    }

    /** Interpolates between the two nearest values. Returns NaN if there are none. */
    double quantile(double share) {
        if (values.isEmpty()) {
            return Double.NaN;
        }
        List<Double> sorted = values.stream().sorted().toList();
        double rank = share * (sorted.size() - 1);
        double lower = sorted.get((int) rank);
        return lower + (sorted.get((int) Math.ceil(rank)) - lower) * (rank % 1);
    }

    /** Divides values of the same round, which were measured under a similar load of the host. */
    Samples dividedBy(Samples other) {
        Samples ratios = new Samples();
        for (int round = 0; round < Math.min(values.size(), other.values.size()); round++) {
            ratios.add(values.get(round) / other.values.get(round));
        }
        return ratios;
    }
}
