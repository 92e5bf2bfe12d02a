package io.dbfs.support.host;

/** In-memory fake: returns the value that was last set. */
public final class FixedHostStatistics implements HostStatistics {
    private volatile HostLoad load;

    /** Returns {@code load} until {@link #set}. */
    public FixedHostStatistics(HostLoad load) {
        this.load = load;
    }

    /** Replaces the returned value. */
    public void set(HostLoad newLoad) {
        load = newLoad;
    }

    @Override
    public HostLoad sample() {
        return load;
    }
}
