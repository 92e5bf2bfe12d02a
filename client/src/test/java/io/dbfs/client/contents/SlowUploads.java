package io.dbfs.client.contents;

import java.util.concurrent.TimeUnit;

/** For tests in which an upload must not be repeated just because the host is busy. */
public final class SlowUploads {
    private SlowUploads() {}

    /** Gives the next 100 uploads the longest stall timeout. */
    public static void tolerate(HomeCluster home) {
        home.stalls().stored(TimeUnit.DAYS.toNanos(30));
    }
}
