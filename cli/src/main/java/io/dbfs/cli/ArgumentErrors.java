package io.dbfs.cli;

import io.dbfs.common.config.Spelling;
import io.dbfs.host.CommandError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Phrases the errors of the argument parser like those of the commands, without the parser's own terms. */
final class ArgumentErrors {
    private static final Set<Class<?>> WHOLE_NUMBERS = Set.of(int.class, Integer.class, long.class, Long.class);

    private ArgumentErrors() {}

    /** Returns the cause in one line. */
    static String describe(ParameterException wrong) {
        if (wrong instanceof UnmatchedArgumentException unmatched) {
            return unknownWord(unmatched);
        }
        if (wrong instanceof MissingParameterException missing
                && !missing.getMissing().isEmpty()) {
            return missing(missing.getMissing(), firstLine(missing));
        }
        if (wrong.getArgSpec() != null && wrong.getValue() != null && wrong.getCause() != null) {
            return invalidValue(wrong.getArgSpec(), wrong.getValue(), wrong.getCause());
        }
        return firstLine(wrong);
    }

    private static String unknownWord(UnmatchedArgumentException unmatched) {
        CommandLine command = unmatched.getCommandLine();
        String word = unmatched.getUnmatched().get(0);
        boolean option = word.startsWith("-");
        if (!option && command.getSubcommands().isEmpty()) {
            return "unexpected argument: " + word;
        }
        List<String> similar = option
                ? Suggestions.options(command.getCommandSpec(), word)
                : Suggestions.commands(command.getCommandSpec(), word);
        String hint = similar.isEmpty() ? "" : "; did you mean " + String.join(" or ", similar) + "?";
        return "unknown " + (option ? "option " : "command ") + word + hint;
    }

    private static String missing(List<ArgSpec> arguments, String message) {
        ArgSpec first = arguments.get(0);
        if (first.isPositional() && first.arity().min() > 1) {
            return "too few arguments (expected: " + first.paramLabel() + ")";
        }
        return message.replaceFirst(
                "^missing required argument \\(specify one of these\\): \\((.*)\\)$", "specify one of: $1");
    }

    private static String invalidValue(ArgSpec argument, String value, Throwable cause) {
        if (!(cause instanceof TypeConversionException)) {
            return CommandError.about(cause).line();
        }
        String name = argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
        Class<?> type = argument.auxiliaryTypes()[0];
        if (type.isEnum()) {
            return name + ": " + value + " (expected: one of "
                    + Arrays.stream(type.getEnumConstants())
                            .map(constant -> constant.toString().toLowerCase(Locale.ROOT))
                            .collect(Collectors.joining(", "))
                    + ")";
        }
        if (WHOLE_NUMBERS.contains(type)) {
            return name + ": " + value + " (expected: a " + (value.matches("-?[0-9]+") ? "smaller" : "whole")
                    + " number)";
        }
        return name + ": " + cause.getMessage();
    }

    private static String firstLine(ParameterException wrong) {
        return String.valueOf(wrong.getMessage())
                .lines()
                .findFirst()
                .orElse("invalid arguments")
                .replaceFirst("^Error: ", "")
                .replaceFirst("^Missing ", "missing ")
                .replaceFirst("^Expected ", "expected ")
                .replaceFirst("^Unknown subcommand '(.*)'\\.$", "unknown command $1");
    }

    /** Finds the commands or options that the user may have meant by an unknown word. */
    private static final class Suggestions {
        private static final int SUGGESTIONS_MAX = 3;
        private static final int PREFIX_LENGTH_MIN = 3;

        private Suggestions() {}

        /**
         * Returns up to three commands, best first. A subcommand with exactly this name, such as {@code node drain} for
         * {@code drain}, is preferred to similar names.
         */
        static List<String> commands(CommandSpec parent, String word) {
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
        static List<String> options(CommandSpec command, String word) {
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
}
