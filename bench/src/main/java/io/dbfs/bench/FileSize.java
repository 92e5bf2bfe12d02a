package io.dbfs.bench;

/** The size of a large file, with its name in reports. */
record FileSize(String label, long bytes) {
    static final FileSize GIBIBYTE = new FileSize("1 GiB", 1L << 30);
    static final FileSize LARGEST = new FileSize("1.5 GB", 1_500_000_000);

    static FileSize megabytes(int count) {
        return new FileSize(count + " MB", count * 1_000_000L);
    }

    static FileSize mebibytes(int count) {
        return new FileSize(count + " MiB", (long) count << 20);
    }

    String id() {
        return label.replace(" ", "");
    }
}
