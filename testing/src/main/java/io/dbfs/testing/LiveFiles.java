package io.dbfs.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Searches the directory of a running server. {@link Files#walk} would fail if the server deleted a file meanwhile. */
public final class LiveFiles {
    private LiveFiles() {}

    /** Returns the files below {@code root} whose names end with {@code suffix}. */
    public static List<Path> withSuffix(Path root, String suffix) {
        return find(root, Integer.MAX_VALUE, file -> file.toString().endsWith(suffix));
    }

    /** Returns the matching files that are at most {@code depth} levels below {@code root}, which must exist. */
    public static List<Path> find(Path root, int depth, Predicate<Path> matches) {
        List<Path> found = new ArrayList<>();
        try {
            Files.walkFileTree(root, Set.of(), depth, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (attributes.isRegularFile() && matches.test(file)) {
                        found.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                    if (failure instanceof NoSuchFileException && !file.equals(root)) {
                        return FileVisitResult.CONTINUE;
                    }
                    throw failure;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.copyOf(found);
    }
}
