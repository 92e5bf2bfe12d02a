package io.dbfs.client.connection;

/** Sleeps. An interface, so that tests of retries need not wait. */
@FunctionalInterface
interface Pause {
    void nanos(long duration) throws InterruptedException;
}
