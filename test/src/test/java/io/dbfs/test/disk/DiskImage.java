package io.dbfs.test.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The directories and regular files that survive a power loss, by relative path. Hard links become separate files. */
record DiskImage(Set<Path> directories, Map<Path, VolatileContents.Pages> files) {
    /** Creates the contents of the image below a directory, accessible only to their owner. */
    void writeTo(Path root) throws IOException {
        for (Path directory : directories) {
            Files.createDirectories(
                    root.resolve(directory),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        for (var file : files.entrySet()) {
            Path path = Files.createFile(
                    root.resolve(file.getKey()),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            try (RandomAccessFile output = new RandomAccessFile(path.toFile(), "rw")) {
                for (var page : file.getValue().pages().entrySet()) {
                    output.seek(page.getKey());
                    output.write(page.getValue().toByteArray());
                }
                output.setLength(file.getValue().sizeBytes());
            }
        }
    }

    @Override
    public String toString() {
        return Stream.concat(
                        directories.stream().map(directory -> directory + "/"),
                        files.entrySet().stream()
                                .map(file ->
                                        file.getKey() + " (" + file.getValue().sizeBytes() + " bytes)"))
                .sorted()
                .collect(Collectors.joining("\n"));
    }
}
