package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.daemon.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** What all commands have: a man page, completion, and JSON where they print data. */
final class ManualTest {
    /** These do something, or serve, and print at most a line for people. */
    private static final Set<String> WITHOUT_DATA = Set.of(
            "encryption enable",
            "encryption recover",
            "encryption rotate",
            "csi",
            "host-keeper",
            "init",
            "node add",
            "node detach",
            "node merge",
            "join",
            "token revoke",
            "cert revoke",
            "cert renew",
            "cert rotate-ca",
            "user add",
            "user remove",
            "user revoke",
            "security enable",
            "security require",
            "security allow-plain",
            "export create",
            "export remove",
            "up",
            "down",
            "node drain",
            "node undrain",
            "node maintenance",
            "node remove",
            "cluster mirror",
            "cluster set",
            "cluster unmirror",
            "cluster fail",
            "cluster recover",
            "gateway",
            "mount",
            "umount",
            "scrub start",
            "upgrade finalize",
            "backup create",
            "backup restore",
            "backup target set",
            "backup target remove",
            "backup contents prune",
            "config check",
            "config prepare",
            "completion",
            "help",
            "support-bundle",
            "policy set",
            "health mute",
            "health forget",
            "health unmute");

    @TempDir
    Path directory;

    private static List<CommandSpec> commands(CommandSpec top) {
        List<CommandSpec> all = new ArrayList<>(List.of(top));
        top.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden())
                .forEach(command -> all.addAll(commands(command)));
        return all;
    }

    private static List<CommandSpec> commands() {
        return commands(Dbfs.commandLine().getCommandSpec());
    }

    /** Runs a shell's own check of a script, if this host has that shell. */
    private void check(String script, String... program) throws IOException {
        Path file = Files.writeString(directory.resolve("script"), script);
        if (Files.isExecutable(Path.of("/usr/bin", program[0]))) {
            String[] command = Stream.concat(Arrays.stream(program), Stream.of(file.toString()))
                    .toArray(String[]::new);
            Programs.Result result = Programs.run(command);
            assertEquals("0 ", result.exitCode() + " " + result.output());
        }
    }

    @Test
    void everyCommandHasAManPageWithAllItsOptions() throws IOException {
        assertEquals(0, CommandRun.of("man-pages", directory.toString()).status());
        Set<String> pages = new TreeSet<>();
        for (CommandSpec command : commands()) {
            String name = command.qualifiedName("-") + ".1";
            pages.add(name);
            String page = Files.readString(directory.resolve(name)).replace("\\-", "-");
            for (OptionSpec option : command.options()) {
                assertTrue(option.hidden() || page.contains(option.longestName()), name + ": " + option.longestName());
            }
        }
        try (Stream<Path> written = Files.list(directory)) {
            assertEquals(
                    pages,
                    written.map(file -> file.getFileName().toString()).collect(Collectors.toCollection(TreeSet::new)));
        }
        check(Files.readString(directory.resolve("dbfs-node-drain.1")), "groff", "-man", "-ww", "-z", "-Tutf8");
    }

    @Test
    void completionScriptsAreValid() throws IOException {
        check(CommandRun.of("completion").out(), "bash", "-n");
        check(CommandRun.of("completion", "zsh").out(), "zsh", "-n");
        String fish = CommandRun.of("completion", "fish").out();
        check(fish, "fish", "-n");
        commands().forEach(command -> assertTrue(fish.contains("'" + command.qualifiedName() + "'")));
    }

    @Test
    void commandsThatPrintDataPrintJson() {
        List<String> missing = commands().stream()
                .filter(command -> command.subcommands().isEmpty())
                .filter(command -> command.findOption("--json") == null)
                .map(command -> command.qualifiedName().substring("dbfs ".length()))
                .filter(command -> !WITHOUT_DATA.contains(command))
                .toList();
        assertEquals(List.of(), missing, "give them --json, or name them here if they print no data");
    }
}
