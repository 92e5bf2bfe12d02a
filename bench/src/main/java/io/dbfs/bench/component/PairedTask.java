package io.dbfs.bench.component;

/**
 * The same operation, done by our code and by the library.
 *
 * @param callers number of threads that repeat it at the same time
 */
record PairedTask(String title, int callers, Task ours, Task library) {}
