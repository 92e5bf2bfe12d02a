package io.dbfs.cli;

import io.dbfs.common.config.Spelling;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Finds the commands or options that the user may have meant by an unknown word. */
public final class Suggestions {
    private static final int SUGGESTIONS_MAX = 3;
    private static final int PREFIX_LENGTH_MIN = 3;

    private Suggestions() {}

    /**
     * Returns up to three commands, best first. A subcommand with exactly this name, such as {@code node drain} for
     * {@code drain}, is preferred to similar names.
     */
    public static List<String> commands(CommandSpec parent, String word) {
        List<CommandSpec> children = CommandTree.children(parent);
        Stream<String> nested = children.stream()
                .filter(child -> child.subcommands().containsKey(word))
                .map(child -> child.name() + " " + word);
        List<String> names = children.stream().map(CommandSpec::name).toList();
        return Stream.concat(nested, similar(word, names).stream())
                .limit(SUGGESTIONS_MAX)
                .toList();
    }

    /** Returns up to three options, best first. Hidden options are never suggested. */
    public static List<String> options(CommandSpec command, String word) {
        return similar(
                word,
                CommandTree.options(command)
                        .flatMap(option -> Arrays.stream(option.names()))
                        .filter(name -> name.startsWith("--"))
                        .toList());
    }

    /** Returns the names that start with the word, followed by those with a similar spelling. */
    private static List<String> similar(String word, List<String> names) {
        List<String> found = new ArrayList<>();
        if (word.length() >= PREFIX_LENGTH_MIN) {
            names.stream().filter(name -> name.startsWith(word)).forEach(found::add);
        }
        List<String> remaining = new ArrayList<>(names);
        remaining.removeAll(found);
        Optional<String> nearest = Spelling.nearest(word, remaining);
        while (nearest.isPresent()) {
            found.add(nearest.get());
            remaining.remove(nearest.get());
            nearest = Spelling.nearest(word, remaining);
        }
        return found.stream().limit(SUGGESTIONS_MAX).toList();
    }
}
