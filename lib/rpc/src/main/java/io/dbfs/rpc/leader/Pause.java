package io.dbfs.rpc.leader;

/** Sleeps. An interface, so that tests of retries need not wait. */
@FunctionalInterface
public interface Pause {
    void nanos(long duration) throws InterruptedException;
}
