package io.dbfs.bench.component;

import java.util.List;

/** What one of our replacements is compared in. Its tasks are measured one after the other, in this order. */
interface Part extends AutoCloseable {
    List<PairedTask> tasks();

    @Override
    void close();
}
