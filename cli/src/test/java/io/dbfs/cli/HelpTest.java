package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;

/** Tests the output of {@code --help}, the suggestions for unknown words, and the generated command reference. */
final class HelpTest {
    private static final int SUMMARY_LENGTH_MAX = 80;

    private static Stream<CommandSpec> children(CommandSpec parent) {
        return parent.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden());
    }

    private static List<CommandSpec> commands(CommandSpec top) {
        List<CommandSpec> all = new ArrayList<>(List.of(top));
        children(top).forEach(child -> all.addAll(commands(child)));
        return all;
    }

    private static List<CommandSpec> commands() {
        return commands(Dbfs.commandLine().getCommandSpec());
    }

    private static String error(String... arguments) {
        CommandRun run = CommandRun.of(arguments);
        assertEquals(ExitCode.USAGE, run.status());
        return String.join("\n", run.err());
    }

    @Test
    void everyCommandIsInExactlyOneGroup() {
        assertEquals(
                children(Dbfs.commandLine().getCommandSpec())
                        .map(CommandSpec::name)
                        .sorted()
                        .toList(),
                Arrays.stream(CommandGroup.values())
                        .flatMap(group -> group.names().stream())
                        .sorted()
                        .toList(),
                "the names in Commands must match the annotations");
    }

    @Test
    void topLevelHelpListsEachGroupWithOneLinePerCommand() {
        List<String> lines = CommandRun.of("--help").out().lines().toList();
        for (CommandGroup group : CommandGroup.values()) {
            List<String> listed = lines.stream()
                    .dropWhile(line -> !line.equals(group.title() + ":"))
                    .skip(1)
                    .takeWhile(line -> !line.isEmpty())
                    .map(line -> line.strip().split(" ", 2)[0])
                    .toList();
            assertEquals(group.names(), listed);
        }
    }

    @Test
    void everySummaryIsOneShortSentence() {
        for (CommandSpec command : commands()) {
            String summary = command.usageMessage().description()[0];
            assertTrue(summary.length() <= SUMMARY_LENGTH_MAX && summary.endsWith("."), summary);
        }
    }

    @Test
    void everyHelpShowsAnExampleOfItsCommand() {
        for (CommandSpec command : commands()) {
            String help = command.commandLine().getUsageMessage(Ansi.OFF);
            assertTrue(help.contains("\nExamples:\n  " + command.qualifiedName()), help);
        }
    }

    @Test
    void everyExampleParses() {
        CommandLine parser = Dbfs.commandLine();
        for (CommandSpec command : commands()) {
            for (String example : command.usageMessage().footer()) {
                String[] words = example.replace("'", "").split(" ", -1);
                List<CommandLine> parsed = parser.parseArgs(Arrays.copyOfRange(words, 1, words.length))
                        .asCommandLineList();
                assertTrue(
                        parsed.stream()
                                .anyMatch(one ->
                                        one.getCommandSpec().qualifiedName().equals(command.qualifiedName())),
                        example);
            }
        }
    }

    @Test
    void optionsWithoutEffectAreHiddenButStillAccepted() {
        assertTrue(CommandRun.of("node", "list", "--help").out().contains("--cluster"));
        assertFalse(CommandRun.of("token", "list", "--help").out().contains("--cluster"));
        assertEquals(
                "main",
                Dbfs.commandLine()
                        .parseArgs("token", "list", "--cluster", "main")
                        .subcommand()
                        .subcommand()
                        .matchedOptionValue("--cluster", ""));
        assertFalse(CommandRun.of("version", "--help").out().contains("--verbose"));
        assertEquals(0, CommandRun.of("version", "--verbose").status());
    }

    @Test
    void unknownCommandSuggestsOnlyTheNearestOnes() {
        assertEquals("dbfs: unknown command helth; did you mean health or help? (see: dbfs --help)", error("helth"));
        assertEquals("dbfs: unknown command transf; did you mean transfers? (see: dbfs --help)", error("transf"));
        assertEquals("dbfs: unknown command drain; did you mean node drain? (see: dbfs --help)", error("drain"));
        assertEquals("dbfs: unknown command frobnicate (see: dbfs --help)", error("frobnicate"));
    }

    @Test
    void hiddenCommandsAndOptionsAreNotSuggested() {
        assertEquals("dbfs: unknown command man-page (see: dbfs --help)", error("man-page"));
        assertTrue(error("node", "list", "--clustr").contains("did you mean --cluster?"));
        assertFalse(error("token", "list", "--clustr").contains("did you mean"));
    }

    @Test
    void commandReferenceIsUpToDate() throws IOException {
        String generated = CommandRun.of("command-reference").out();
        assertTrue(
                generated.equals(Files.readString(Path.of("..", "docs", "commands.md"))),
                "docs/commands.md is out of date; run: scripts/dbfs command-reference > docs/commands.md");
        commands().stream()
                .skip(1)
                .forEach(command -> assertTrue(generated.contains("\n### " + command.qualifiedName() + "\n")));
        assertEquals(
                List.of(), generated.lines().filter(line -> line.length() > 120).toList());
    }
}
