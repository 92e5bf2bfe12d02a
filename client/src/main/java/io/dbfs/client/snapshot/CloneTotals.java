package io.dbfs.client.snapshot;

/**
 * The running totals of a {@link TreeClone}.
 *
 * @param files the number of names of anything but directories
 * @param sharedBytes the size of the files that share their data with the snapshot
 * @param copiedBytes the data that was read and written, because the new file is in another cluster
 */
public record CloneTotals(long files, long directories, long sharedBytes, long copiedBytes) {}
