package io.dbfs.cli;

import io.dbfs.common.text.ByteText;
import io.dbfs.host.LocalPaths;
import io.dbfs.natives.LocalFile;
import io.dbfs.natives.ProcessUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Builds local trees with odd names, links and modes. Trees of the same shape seed have the same names and types. */
final class RandomTree {
    private static final List<String> NAME_PARTS = List.of(
            "a",
            "b",
            " ",
            "\n",
            "*",
            "?",
            "[x]",
            "\\",
            "-rf",
            "'",
            "\"",
            "\033[31m",
            ".h",
            "@",
            "é",
            "😀",
            "\udcfc",
            "\udcf6",
            "x".repeat(80));
    private static final int DEPTH_MAX = 3;

    private final SplittableRandom shape;
    private final SplittableRandom attributes;
    private final boolean isRoot = ProcessUser.id() == 0;

    RandomTree(long shapeSeed, long attributeSeed) {
        shape = new SplittableRandom(shapeSeed);
        attributes = new SplittableRandom(attributeSeed);
    }

    void build(Path top) throws IOException {
        directory(top, 0);
    }

    private void directory(Path directory, int depth) throws IOException {
        Files.createDirectory(directory);
        Set<String> names = new LinkedHashSet<>();
        for (int count = depth == 0 ? 8 : shape.nextInt(5); names.size() < count; ) {
            names.add(name());
        }
        for (String name : names) {
            Path entry = LocalPaths.of(LocalPaths.text(directory) + "/" + name);
            int kind = shape.nextInt(4);
            if (kind == 0 && depth < DEPTH_MAX) {
                directory(entry, depth + 1);
            } else if (kind == 1) {
                String target = List.of(name(), "../" + name() + "/", "..", "/" + name())
                        .get(shape.nextInt(4));
                try (LocalFile parent = LocalFile.directory(bytes(LocalPaths.text(directory)))) {
                    parent.makeLink(bytes(name), bytes(target));
                }
            } else {
                byte[] contents = new byte[attributes.nextInt(3) * attributes.nextInt(2000)];
                attributes.nextBytes(contents);
                setAttributes(Files.write(entry, contents), 0600, 07777);
            }
        }
        // The set-group-id bit is left out, because chmod(1) and cp(1) do not clear it on directories.
        setAttributes(directory, 0700, 01777);
    }

    private void setAttributes(Path file, int neededBits, int allowedBits) throws IOException {
        if (isRoot) {
            Files.setAttribute(file, "unix:uid", attributes.nextInt(3) * 1001);
            Files.setAttribute(file, "unix:gid", attributes.nextInt(3) * 1001);
        }
        // The special bits belong to the shape, because `cp -p` fails to clear those of an existing target.
        int mode = shape.nextInt(8) << 9 | attributes.nextInt(01000);
        Files.setAttribute(file, "unix:mode", (mode & allowedBits) | (isRoot ? 0 : neededBits));
        Files.setLastModifiedTime(file, FileTime.from(attributes.nextLong(1L << 60), TimeUnit.NANOSECONDS));
    }

    private String name() {
        StringBuilder name = new StringBuilder();
        for (int parts = 1 + shape.nextInt(3); parts > 0; parts--) {
            name.append(NAME_PARTS.get(shape.nextInt(NAME_PARTS.size())));
        }
        return name.toString();
    }

    private static byte[] bytes(String text) {
        return ByteText.encode(text).toByteArray();
    }
}
