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
     * Loads the library from a file that is deleted immediately. RocksDB itself deletes its 17 MB temporary file only
     * at a clean exit, so each kill would leave one behind. This must precede any use of RocksDB, including JRaft's,
     * and may be repeated.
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
