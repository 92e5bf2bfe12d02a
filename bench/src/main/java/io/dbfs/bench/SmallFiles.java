package io.dbfs.bench;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.stream.Stream;

/** Operations on the numbered files of one directory, which are empty or have 4 KiB. Each returns files per second. */
final class SmallFiles {
    private static final int FILE_BYTES = 4096;

    private SmallFiles() {}

    static double create(Path directory, int count) throws IOException {
        return Pace.all(count, i -> Files.createFile(file(directory, i)));
    }

    static double write(Path directory, int count) throws IOException {
        ByteBuffer contents = Transfer.noise(FILE_BYTES);
        return Pace.all(count, i -> {
            try (FileChannel channel = FileChannel.open(file(directory, i), CREATE_NEW, WRITE)) {
                channel.write(contents.clear());
            }
        });
    }

    static double writeAndSync(Path directory, int count) throws IOException {
        return Pace.all(count, i -> Transfer.upload(file(directory, i), FILE_BYTES, FILE_BYTES));
    }

    static double read(Path directory, int count) throws IOException {
        return Pace.all(count, i -> {
            if (Files.readAllBytes(file(directory, i)).length != FILE_BYTES) {
                throw new IOException(file(directory, i) + ": the size differs from what was written");
            }
        });
    }

    static double stat(Path directory, int count) throws IOException {
        return Pace.all(count, i -> Files.readAttributes(file(directory, i), BasicFileAttributes.class));
    }

    static double list(Path directory) throws IOException {
        long start = System.nanoTime();
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.count() / Pace.seconds(start);
        }
    }

    static double rename(Path directory, int count) throws IOException {
        return Pace.all(
                count,
                i -> Files.move(file(directory, i), directory.resolve("renamed-" + i), StandardCopyOption.ATOMIC_MOVE));
    }

    static double unlinkRenamed(Path directory, int count) throws IOException {
        return Pace.all(count, i -> Files.delete(directory.resolve("renamed-" + i)));
    }

    private static Path file(Path directory, int index) {
        return directory.resolve("file-" + index);
    }
}
