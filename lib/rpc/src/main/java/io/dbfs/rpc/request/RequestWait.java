package io.dbfs.rpc.request;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.Future;

/** What a request waits for. Thread-safe. */
@FunctionalInterface
public interface RequestWait {
    /** The disk of the process itself. */
    RequestWait DISK = () -> "its disk";

    /** Such as "node 3"; empty if this is over. Called rarely, by any thread, and does not block. */
    String describe();

    /** Sessions of the mounts that are to answer. */
    default Collection<Long> sessions() {
        return List.of();
    }

    /** A wait that ends with a future. */
    static RequestWait until(Future<?> done, RequestWait what) {
        return () -> done.isDone() ? "" : what.describe();
    }
}
