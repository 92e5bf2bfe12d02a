package io.dbfs.cli;

import io.dbfs.cli.base.NamedCommand;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** All top-level commands, in the order of the help. A command is only inspected when it is used, which shortens the start. */
final class Commands {
    private static final List<NamedCommand> HIDDEN = List.of(
            new NamedCommand("man-pages", ManPagesCommand.class),
            new NamedCommand("command-reference", CommandReferenceCommand.class));

    static final List<NamedCommand> ALL = Stream.concat(
                    Stream.of(CommandGroup.values()).flatMap(group -> group.commands().stream()), HIDDEN.stream())
            .toList();

    /** The commands that describe all others. */
    private static final Set<String> NEED_ALL = Set.of("help", "completion", "man-pages", "command-reference");

    private Commands() {}

    /** Returns the commands that a command line with this first word needs. */
    static List<NamedCommand> neededFor(String word) {
        List<NamedCommand> named =
                ALL.stream().filter(command -> command.name().equals(word)).toList();
        return named.isEmpty() || NEED_ALL.contains(word) ? ALL : named;
    }
}
