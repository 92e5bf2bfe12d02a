package io.dbfs.bench;

/** The size of a large file, with its name in reports. */
record DataSize(String label, long bytes) {
    static final DataSize GIBIBYTE = new DataSize("1 GiB", 1L << 30);
    static final DataSize LARGEST = new DataSize("1.5 GB", 1_500_000_000);

    static DataSize megabytes(int count) {
        return new DataSize(count + " MB", count * 1_000_000L);
    }

    static DataSize mebibytes(int count) {
        return new DataSize(count + " MiB", (long) count << 20);
    }

    String id() {
        return label.replace(" ", "");
    }
}
