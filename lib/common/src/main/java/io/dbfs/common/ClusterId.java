package io.dbfs.common;

/** Identity of a cluster, assigned by the supernode when the cluster registers. */
public record ClusterId(int value) {
    public ClusterId {
        if (value <= 0) {
            throw new IllegalArgumentException("cluster id: " + value + " (expected: > 0)");
        }
    }

    // Written out, because the generated methods are slow until they are optimized.
    @Override
    public boolean equals(Object other) {
        return other instanceof ClusterId id && id.value == value;
    }

    @Override
    public int hashCode() {
        return value;
    }

    @Override
    public String toString() {
        return "c" + value;
    }
}
