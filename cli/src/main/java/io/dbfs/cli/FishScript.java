package io.dbfs.cli;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The completion script for fish, which picocli does not make. */
final class FishScript {
    /** Finds the longest known command that is a prefix of the typed words. The remaining words are its arguments. */
    private static final String FUNCTION = """
            function __dbfs_at --description 'whether the words so far are arguments of this command'
                set -l at dbfs
                for word in (commandline -opc)[2..-1]
                    if contains -- "$at $word" $__dbfs_commands
                        set at "$at $word"
                    end
                end
                test "$at" = "$argv"
            end
            """;

    private final StringBuilder script =
            new StringBuilder("# fish completion for dbfs; made by: dbfs completion fish\n");

    private FishScript() {}

    static String of(CommandSpec root) {
        FishScript fish = new FishScript();
        List<CommandSpec> commands = CommandTree.all(root);
        fish.script.append(commands.stream()
                .map(command -> quote(command.qualifiedName()))
                .collect(Collectors.joining(" ", "set -g __dbfs_commands ", "\n")));
        fish.script.append(FUNCTION);
        commands.forEach(fish::add);
        return fish.script.toString();
    }

    private void add(CommandSpec command) {
        String condition = "complete -c dbfs -n " + quote("__dbfs_at " + command.qualifiedName());
        for (CommandSpec child : CommandTree.children(command)) {
            line(condition + " -f -a " + quote(child.name()) + " -d " + quote(CommandTree.summary(child)));
        }
        command.positionalParameters().forEach(parameter -> {
            Iterable<String> candidates = parameter.completionCandidates();
            if (candidates != null) {
                line(condition + " -f -a " + quote(String.join(" ", candidates)));
            }
        });
        CommandTree.options(command)
                .forEach(option -> line(
                        condition + names(option) + value(option) + " -d " + quote(CommandTree.description(option))));
    }

    private static String names(OptionSpec option) {
        return Arrays.stream(option.names())
                .map(name -> name.startsWith("--") ? " -l " + name.substring(2) : " -s " + name.substring(1))
                .collect(Collectors.joining());
    }

    private static String value(OptionSpec option) {
        if (option.typeInfo().isBoolean()) {
            return "";
        }
        Iterable<String> candidates = option.completionCandidates();
        if (candidates != null) {
            return " -x -a " + quote(String.join(" ", candidates));
        }
        return option.typeInfo().getType() == Path.class ? " -r" : " -x";
    }

    private void line(String text) {
        script.append(text).append('\n');
    }

    private static String quote(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
