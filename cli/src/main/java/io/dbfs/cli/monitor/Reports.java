package io.dbfs.cli.monitor;

import io.dbfs.cli.base.CommandFactory;
import io.dbfs.common.ExitCode;
import io.dbfs.host.CommandError;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** Runs commands that show the state of a system, and keeps what they print. */
final class Reports {
    private static final List<String> COMMANDS = List.of(
            "version",
            "doctor",
            "health",
            "slow",
            "status",
            "node list",
            "supernode list",
            "cluster list",
            "upgrade status",
            "security status",
            "scrub status",
            "tasks",
            "gc --dry-run");

    private final CommandFactory commands;
    private final List<String> selection;
    private boolean isUnavailable;

    /**
     * @param selection options that name the system, for commands that take them
     */
    Reports(CommandFactory commands, List<String> selection) {
        this.commands = commands;
        this.selection = List.copyOf(selection);
    }

    /** The output of each command, by the name of a file. */
    Map<String, String> run() {
        Map<String, String> outputs = new LinkedHashMap<>();
        for (String command : COMMANDS) {
            List<String> words = Arrays.asList(command.split(" "));

            outputs.put(
                    command.replace(" --", "-").replace(' ', '-') + ".json",
                    run(commands.parserFor(words.get(0)), words));
        }
        return outputs;
    }

    private String run(CommandLine line, List<String> words) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        line.setOut(out);
        line.setErr(out);
        line.setExecutionExceptionHandler((failure, command, parsed) -> {
            out.println("dbfs: " + CommandError.about(failure).line());
            return CommandError.about(failure).exitCode();
        });
        List<String> arguments = new ArrayList<>(words);
        arguments.add("--json");
        boolean takesSystem = takesSystem(line, words);
        if (takesSystem && isUnavailable) {
            return "skipped: the system did not respond to an earlier request\n";
        }
        if (takesSystem) {
            arguments.addAll(selection);
        }
        int status = line.execute(arguments.toArray(String[]::new));
        isUnavailable |= takesSystem && status == ExitCode.UNAVAILABLE;
        out.println("exit status " + status);
        return text.toString();
    }

    private static boolean takesSystem(CommandLine line, List<String> words) {
        CommandLine command = line;
        for (String word : words) {
            command = command.getSubcommands().getOrDefault(word, command);
        }
        return command.getCommandSpec().findOption("--supernodes") != null;
    }
}
