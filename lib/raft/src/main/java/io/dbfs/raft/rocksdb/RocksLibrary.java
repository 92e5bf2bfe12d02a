package io.dbfs.raft.rocksdb;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/** Loads RocksDB's native code. Thread-safe. */
public final class RocksLibrary {
    private RocksLibrary() {}

    /**
     * Loads it from a file that is deleted at once. RocksDB alone deletes its file, of 17 MB, only when the process ends in order: each
     * kill would leave one in the directory for temporary files. Must precede any use of RocksDB, also by JRaft; may be repeated.
     */
    public static void load() {
        try {
            Path directory = Files.createTempDirectory("dbfs-rocksdb");
            try {
                NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
            } finally {
                delete(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("load RocksDB", e);
        }
        RocksDB.loadLibrary();
    }

    private static void delete(Path directory) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
