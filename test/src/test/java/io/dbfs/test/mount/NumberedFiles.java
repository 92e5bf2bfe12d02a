package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A tree whose files sort by their numbers, so that tar and git write them in that order. */
final class NumberedFiles {
    static final int COUNT = 1_200;
    private static final int FILES_IN_DIRECTORY = 40;

    private NumberedFiles() {}

    /** Makes a git repository "origin" of them, and an archive "origin.tar". */
    static void prepare(Path directory) throws IOException {
        for (int i = 0; i < COUNT; i++) {
            Path file = file(directory.resolve("origin"), i);
            Files.createDirectories(file.getParent());
            Files.writeString(file, contents(i));
        }
        Shell.run(directory, """
                cd origin && tar --sort=name -cf ../origin.tar *
                git init -q && git add . && git -c user.name=t -c user.email=t@t commit -qm all
                """);
    }

    static Path file(Path tree, int number) {
        return tree.resolve("%03d/%05d.done".formatted(number / FILES_IN_DIRECTORY, number));
    }

    /** Some are too long to be inline. */
    static String contents(int number) {
        return (number + "\n").repeat(number % 50 == 49 ? 20_000 : 100);
    }

    /** The number of whole files. They must be the first ones; one more may have been begun, if it is not renamed into place. */
    static int requirePrefix(Path tree, boolean renamed) throws IOException {
        try (Stream<Path> all = Files.walk(tree)) {
            int count =
                    (int) all.filter(path -> path.toString().endsWith(".done")).count();
            for (int i = 0; i < count; i++) {
                String found = Files.readString(file(tree, i));
                if (!found.equals(contents(i))) {
                    assertTrue(
                            !renamed && i == count - 1 && contents(i).startsWith(found),
                            "file " + i + " of " + count + " has " + found.length() + " bytes");
                    return i;
                }
            }
            return count;
        }
    }

    /** Of each directory, a listing of paths must have the first files. */
    static void requirePrefixes(String listing) {
        Set<Integer> numbers = Pattern.compile("(\\d{5})\\.done")
                .matcher(listing)
                .results()
                .map(match -> Integer.parseInt(match.group(1)))
                .collect(Collectors.toSet());
        for (int number : numbers) {
            assertTrue(
                    number % FILES_IN_DIRECTORY == 0 || numbers.contains(number - 1),
                    () -> "a gap before " + number + " in " + listing);
        }
    }
}
