package io.dbfs.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The commands that users see. */
final class CommandTree {
    /** Sorts options as {@code --help} does. */
    static final Comparator<OptionSpec> OPTION_ORDER = Comparator.comparingInt(OptionSpec::order);

    private CommandTree() {}

    /** This command and all below it. */
    static List<CommandSpec> all(CommandSpec top) {
        List<CommandSpec> all = new ArrayList<>();
        all.add(top);
        children(top).forEach(child -> all.addAll(all(child)));
        return all;
    }

    /** The commands of a command, by name. */
    static List<CommandSpec> children(CommandSpec command) {
        return command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(child -> !child.usageMessage().hidden())
                .distinct()
                .sorted(Comparator.comparing(CommandSpec::name))
                .toList();
    }

    /** Returns the subcommand with this name, which must exist. */
    static CommandSpec child(CommandSpec command, String name) {
        return Objects.requireNonNull(command.subcommands().get(name), name).getCommandSpec();
    }

    static Stream<OptionSpec> options(CommandSpec command) {
        return command.options().stream().filter(option -> !option.hidden()).sorted(OPTION_ORDER);
    }

    static Stream<PositionalParamSpec> parameters(CommandSpec command) {
        return command.positionalParameters().stream()
                .filter(parameter -> !parameter.hidden())
                .sorted(Comparator.comparingInt(parameter -> parameter.index().min()));
    }

    /** Returns the example command lines, which are declared as the command's footer. */
    static List<String> examples(CommandSpec command) {
        return List.of(command.usageMessage().footer());
    }

    /** Returns the part of the synopsis that follows the command's name. */
    static String synopsis(CommandSpec command) {
        Stream<String> required = options(command)
                .filter(option -> option.required() && option.group() == null)
                .map(CommandTree::heading);
        String own = Stream.of(
                        Stream.of("[OPTIONS]"), required, parameters(command).map(CommandTree::label))
                .flatMap(words -> words)
                .collect(Collectors.joining(" "));
        return children(command).isEmpty() ? own : own + " [COMMAND]";
    }

    private static String label(PositionalParamSpec parameter) {
        String label = parameter.paramLabel();
        String repeated = parameter.isMultiValue() && !label.contains("...") ? label + "..." : label;
        return parameter.arity().min() == 0 ? "[" + repeated + "]" : repeated;
    }

    /** Returns the names of an option and the label of its value. */
    static String heading(OptionSpec option) {
        String names = String.join(", ", option.names());
        return option.typeInfo().isBoolean() ? names : names + " " + option.paramLabel();
    }

    /** The first line of the description, as text. */
    static String summary(CommandSpec command) {
        String[] lines = command.usageMessage().description();
        return lines.length == 0 ? "" : text(lines[0]);
    }

    /** Text without picocli's markup and variables. */
    static String text(String markup) {
        return Ansi.OFF.string(markup.replace("%n", " ").replace("%%", "%"));
    }

    /** Returns the description of an option or a parameter as plain text. */
    static String description(ArgSpec option) {
        String text = String.join(" ", option.description());
        String value = option.defaultValue();
        return text(value == null ? text : text.replace("${DEFAULT-VALUE}", value));
    }
}
