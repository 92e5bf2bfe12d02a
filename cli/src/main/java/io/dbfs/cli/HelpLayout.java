package io.dbfs.cli;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lays out the output of {@code --help}.
 *
 * <p>The first line of a command's {@code description} is its summary in command lists, and each line of its {@code
 * footer} is an example.
 */
final class HelpLayout {

    private HelpLayout() {}

    /** Applies the layout to the top-level command and all of its subcommands. */
    static void apply(CommandLine root) {
        if (root.getSubcommands().containsKey("help")) {
            describeHelpCommand(CommandTree.child(root.getCommandSpec(), "help"));
        }
        for (CommandSpec command : CommandTree.all(root.getCommandSpec())) {
            render(command, UsageMessageSpec.SECTION_KEY_FOOTER, HelpLayout::examples);
        }
        root.getCommandSpec().usageMessage().commandListHeading("");
        render(root.getCommandSpec(), UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpLayout::groupedCommands);
    }

    /** Replaces the texts of picocli's built-in command. */
    private static void describeHelpCommand(CommandSpec help) {
        help.usageMessage()
                .header(new String[0])
                .synopsisHeading("Usage: ")
                .description("Shows the help of a command.")
                .footer("dbfs help mount");
    }

    private static void render(CommandSpec command, String section, IHelpSectionRenderer renderer) {
        Map<String, IHelpSectionRenderer> sections =
                new LinkedHashMap<>(command.usageMessage().sectionMap());
        sections.put(section, renderer);
        command.usageMessage().sectionMap(sections);
    }

    private static String examples(Help help) {
        return CommandTree.examples(help.commandSpec()).stream()
                .map(example -> "  " + example + "\n")
                .collect(Collectors.joining("", "\nExamples:\n", ""));
    }

    private static String groupedCommands(Help help) {
        int width = Arrays.stream(CommandGroup.values())
                .flatMap(group -> group.names().stream())
                .mapToInt(String::length)
                .max()
                .orElse(0);
        StringBuilder text = new StringBuilder();
        for (CommandGroup group : CommandGroup.values()) {
            text.append('\n').append(group.title()).append(":\n");
            for (String name : group.names()) {
                text.append("  ")
                        .append(name)
                        .append(" ".repeat(width - name.length() + 2))
                        .append(CommandTree.summary(CommandTree.child(help.commandSpec(), name)))
                        .append('\n');
            }
        }
        return text.toString();
    }
}
