package io.dbfs.raft.rocksdb;

import io.dbfs.common.DurableFiles;
import io.dbfs.common.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The successive databases of a store, one directory each: a restored one gets the next number, and the highest number is
 * current. A restore thus takes effect by one rename, while existing readers can finish.
 */
final class Generations {
    private static final String PREFIX = "state-";
    private static final String UNFINISHED = ".unfinished";
    private static final String TABLE_SUFFIX = ".sst";

    private final Path root;

    Generations(Path root) throws IOException {
        this.root = root;
        DurableFiles.createDirectories(root);
    }

    /** The directory of the current database, which is empty for a new store; removes all others. */
    Path openNewest() throws IOException {
        List<Path> finished;
        try (Stream<Path> children = Files.list(root)) {
            finished = children.filter(child -> number(child) > 0)
                    .sorted(Comparator.comparingLong(Generations::number))
                    .toList();
        }
        Path newest = finished.isEmpty() ? root.resolve(PREFIX + 1) : finished.get(finished.size() - 1);
        try (Stream<Path> children = Files.list(root)) {
            for (Path child : children.toList()) {
                if (child.getFileName().toString().startsWith(PREFIX) && !child.equals(newest)) {
                    FileTrees.delete(child);
                }
            }
        }
        return DurableFiles.createDirectories(newest);
    }

    /** Copies a checkpoint durably into the generation after {@code current}. Table files never change, so they are linked. */
    Path adopt(Path checkpoint, Path current) throws IOException {
        Path next = root.resolve(PREFIX + (number(current) + 1));
        Path unfinished = root.resolve(next.getFileName() + UNFINISHED);
        FileTrees.delete(unfinished);
        Files.createDirectory(unfinished);
        try (Stream<Path> files = Files.list(checkpoint)) {
            for (Path file : files.toList()) {
                Path copy = unfinished.resolve(file.getFileName());
                if (file.toString().endsWith(TABLE_SUFFIX)) {
                    DurableFiles.linkOrCopy(file, copy);
                } else {
                    Files.copy(file, copy);
                    DurableFiles.sync(copy);
                }
            }
        }
        DurableFiles.sync(unfinished);
        Files.move(unfinished, next, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.sync(root);
        return next;
    }

    /** Removes an adopted generation that cannot be opened, so that the previous one is current again. */
    void reject(Path generation) throws IOException {
        Path unfinished = root.resolve(generation.getFileName() + UNFINISHED);
        Files.move(generation, unfinished, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.sync(root);
        FileTrees.delete(unfinished);
    }

    /** The number of a complete generation, 0 for any other file. */
    private static long number(Path directory) {
        String name = directory.getFileName().toString();
        boolean finished = name.matches(PREFIX + "[1-9][0-9]{0,17}");
        return finished ? Long.parseLong(name.substring(PREFIX.length())) : 0;
    }
}
