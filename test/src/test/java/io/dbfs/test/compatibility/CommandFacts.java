package io.dbfs.test.compatibility;

import io.dbfs.cli.Dbfs;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Describes the commands, options and positional parameters of {@code dbfs}. Each alias is described like a name of its own. */
final class CommandFacts {
    private static final Set<Class<?>> BOOLEANS = Set.of(boolean.class, Boolean.class);
    private static final Set<Class<?>> INTEGERS = Set.of(int.class, Integer.class, long.class, Long.class);
    private static final Set<Class<?>> NUMBERS = Set.of(double.class, Double.class, float.class, Float.class);

    private final Facts facts = new Facts();

    private CommandFacts() {}

    static Facts collect() {
        CommandFacts commands = new CommandFacts();
        commands.addCommand("dbfs", Dbfs.commandLine().getCommandSpec());
        return commands.facts;
    }

    private void addCommand(String name, CommandSpec command) {
        facts.add(name, "command");
        for (OptionSpec option : command.options()) {
            for (String alias : option.names()) {
                addOption(name + " " + alias, option);
            }
            if (option.required() && option.group() == null) {
                facts.require(name, option.longestName());
            }
        }
        addRequiredGroups(name, command.argGroups());
        addParameters(name, command.positionalParameters());
        command.subcommands().forEach((word, sub) -> addCommand(name + " " + word, sub.getCommandSpec()));
    }

    /** Members are listed separately, because a new alternative in an existing group is compatible. */
    private void addRequiredGroups(String command, List<ArgGroupSpec> groups) {
        int number = 0;
        for (ArgGroupSpec group : groups) {
            if (group.multiplicity().min() > 0) {
                number++;
                String name = "option group " + number;
                facts.require(command, name);
                for (OptionSpec option : group.options()) {
                    facts.add(command + " " + option.longestName(), "member of " + name);
                    if (!group.exclusive() && option.required()) {
                        facts.require(command, option.longestName());
                    }
                }
            }
        }
    }

    private void addOption(String subject, OptionSpec option) {
        if (option.arity().min() == 0) {
            facts.add(subject, "flag");
        }
        if (option.arity().max() > 0) {
            addValue(subject, option);
        }
        if (option.arity().max() > 1) {
            facts.add(subject, "arity " + option.arity());
        }
    }

    private void addParameters(String command, List<PositionalParamSpec> parameters) {
        int required = 0;
        for (PositionalParamSpec parameter : parameters) {
            addValue(command + " parameter " + (parameter.index().min() + 1), parameter);
            required += parameter.required() ? parameter.arity().min() : 0;
        }
        for (int position = 1; position <= required; position++) {
            facts.require(command, "parameter " + position);
        }
    }

    private void addValue(String subject, ArgSpec argument) {
        Class<?> type = argument.auxiliaryTypes()[0];
        facts.add(subject, typeName(type));
        if (type.isEnum()) {
            for (Object constant : type.getEnumConstants()) {
                facts.add(subject, "accepts " + constant.toString().toLowerCase(Locale.ROOT));
            }
        }
        if (argument.isMultiValue()) {
            facts.add(subject, "repeatable");
        }
        if (!argument.splitRegex().isEmpty()) {
            facts.add(subject, "list separated by " + argument.splitRegex());
        }
    }

    /** Paths, durations and sizes are all text, because users cannot tell whether picocli or the command converts them. */
    private static String typeName(Class<?> type) {
        if (BOOLEANS.contains(type)) {
            return "boolean";
        }
        if (INTEGERS.contains(type)) {
            return "integer";
        }
        return NUMBERS.contains(type) ? "number" : "text";
    }
}
