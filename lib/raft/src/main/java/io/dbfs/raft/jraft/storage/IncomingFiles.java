package io.dbfs.raft.jraft.storage;

import io.dbfs.common.DurableFiles;
import io.dbfs.common.FileTrees;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of an unfinished download, which outlast restarts. Each name includes the file's checksum, so that a later
 * attempt recognizes the file even in a newer snapshot. A file has the suffix ".part" until it is verified and durable.
 * Not thread-safe.
 */
final class IncomingFiles {
    private final Path directory;

    IncomingFiles(Path directory) {
        this.directory = directory;
    }

    boolean exist() {
        return Files.exists(directory);
    }

    /** Deletes everything that is of no use for a snapshot with these files. */
    void keepOnly(List<RaftSnapshotFile> files) throws IOException {
        Set<Path> useful = files.stream()
                .filter(file -> file.checksum().isPresent())
                .flatMap(file -> Stream.of(complete(file), partial(file)))
                .collect(Collectors.toSet());
        try (Stream<Path> present = Files.list(Files.createDirectories(directory))) {
            for (Path path : present.filter(path -> !useful.contains(path)).toList()) {
                Files.delete(path);
            }
        }
    }

    /** Takes a file from the replica's own snapshot instead of downloading it, if it has the same contents there. */
    void reuse(RaftSnapshotFile file, Path own) throws IOException {
        if (file.checksum().isPresent()
                && !isComplete(file)
                && Files.exists(own)
                && Files.size(own) == file.bytes()
                && file.checksum().get().equals(FileChecksum.of(own))) {
            Files.deleteIfExists(partial(file));
            DurableFiles.linkOrCopy(own, complete(file));
        }
    }

    boolean isComplete(RaftSnapshotFile file) {
        return Files.exists(complete(file));
    }

    /** Returns how many bytes of a file have been received. */
    long bytesOf(RaftSnapshotFile file) throws IOException {
        if (isComplete(file)) {
            return file.bytes();
        }
        return Files.exists(partial(file)) ? Files.size(partial(file)) : 0;
    }

    OutputStream append(RaftSnapshotFile file) throws IOException {
        return Files.newOutputStream(partial(file), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /**
     * Verifies a file that has been received up to its end, and makes it durable.
     *
     * @throws TransferException if it is damaged, for example by a power failure during the download; it is deleted then
     */
    void finish(RaftSnapshotFile file) throws IOException, TransferException {
        Path partial = partial(file);
        FileChecksum found = FileChecksum.of(partial);
        FileChecksum expected = file.checksum().orElse(found);
        if (!found.equals(expected)) {
            Files.delete(partial);
            throw new TransferException(file.name() + " has the checksum " + found + " (expected: " + expected + ")");
        }
        DurableFiles.sync(partial);
        Files.move(partial, complete(file), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Where a file is once it is finished. */
    Path complete(RaftSnapshotFile file) {
        String checksum = file.checksum().map(FileChecksum::toString).orElse("unverified");
        return directory.resolve(Path.of(file.name()).getFileName() + "." + checksum);
    }

    void deleteAll() throws IOException {
        FileTrees.delete(directory);
    }

    private Path partial(RaftSnapshotFile file) {
        return Path.of(complete(file) + ".part");
    }
}
