package io.dbfs.cli.base;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Adds the options and the help layout that every command has. */
public final class CommonOptions {
    private static final String VERBOSE = "--verbose";
    private static final int HELP_WIDTH = 100;

    private CommonOptions() {}

    /** Adds the options. If the command never logs, {@code --verbose} is accepted but hidden. */
    public static void addTo(CommandSpec command, boolean logs) {
        command.usageMessage()
                .sortOptions(false)
                .abbreviateSynopsis(true)
                .width(HELP_WIDTH)
                .optionListHeading("%nOptions:%n")
                .parameterListHeading("%n")
                .commandListHeading("%nCommands:%n");
        command.addOption(OptionSpec.builder("-v", VERBOSE)
                .order(90)
                .hidden(!logs)
                .initialValue(false)
                .description("Log in more detail, including the causes of errors.")
                .build());
        command.addOption(OptionSpec.builder("-h", "--help")
                .order(91)
                .usageHelp(true)
                .description("Show this help and exit.")
                .build());
    }

    /** Returns whether a command that has been parsed was given {@code --verbose}. */
    public static boolean isVerbose(CommandSpec command) {
        return command.commandLine().getParseResult().hasMatchedOption(VERBOSE);
    }
}
