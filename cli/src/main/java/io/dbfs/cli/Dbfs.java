package io.dbfs.cli;

import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.CommandFactory;
import io.dbfs.cli.base.CommonOptions;
import io.dbfs.cli.base.NamedCommand;
import io.dbfs.cli.base.SystemChoice;
import io.dbfs.cli.files.FilesCommand;
import io.dbfs.cli.log.JournalLines;
import io.dbfs.cli.log.Logs;
import io.dbfs.cli.start.VersionCommand;
import io.dbfs.common.ExitCode;
import io.dbfs.common.config.SettingType;
import io.dbfs.common.text.Quoting;
import io.dbfs.host.CommandError;
import io.dbfs.rpc.HostNameCache;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/** The command {@code dbfs}. */
@Command(
        name = "dbfs",
        description = "DBFS is a distributed filesystem that mounts as an ordinary directory.",
        footer = {"dbfs up /mnt/dbfs --daemon", "dbfs status", "dbfs node drain --help"},
        synopsisSubcommandLabel = "COMMAND",
        exitCodeListHeading = "%nExit status (except for `dbfs health`):%n",
        exitCodeList = {
            "0:The command succeeded.",
            "1:The command failed, or a check found problems. The last line on standard error gives the reason.",
            "2:The arguments or the configuration are invalid.",
            "3:The system is not running or cannot be reached.",
            "4:`dbfs status` found a Raft replica that is not running, `dbfs whatif` predicts data loss or an"
                    + " outage, or `dbfs encryption rotate` could not reach a server."
        })
public final class Dbfs extends BaseCommand implements CommandFactory {

    private static final Set<String> NEVER_LOG = Set.of("dbfs completion", "dbfs config keys", "dbfs version");

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version and exit.")
    @SuppressWarnings("UnusedVariable") // used by picocli
    private boolean version;

    /** Runs the command and exits with its status. */
    public static void main(String[] arguments) throws IOException {
        System.exit(commandLineFor(arguments).execute(ByteArguments.restore(arguments)));
    }

    /**
     * Returns a parser for these arguments. It has only the commands that they need, which saves most of its startup
     * time.
     */
    public static CommandLine commandLineFor(String... arguments) {
        String first = arguments.length == 0 ? "" : arguments[0];
        CommandLine line = commandLine(Commands.neededFor(first));
        CommandLine command = line.getSubcommands().get(first);
        // For these commands, @NAME is a file name and not a file of arguments.
        line.setExpandAtFiles(command == null || !FilesCommand.class.isInstance(command.getCommand()));
        return line;
    }

    /** Returns the parser of all commands, with our error handling. */
    public static CommandLine commandLine() {
        return commandLine(Commands.ALL);
    }

    private static CommandLine commandLine(List<NamedCommand> commands) {
        Logs.quietLibraries();
        HostNameCache.shorten();
        CommandLine line = new CommandLine(new Dbfs());
        commands.forEach(command -> line.addSubcommand(command.name(), command.type()));
        addCommonOptions(line);
        line.getCommandSpec().version(VersionCommand.text());
        HelpLayout.apply(line);
        line.setOut(new PrintWriter(new ByteTextWriter(System.out), true));
        line.setErr(new PrintWriter(System.err, true, StandardCharsets.UTF_8));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.registerConverter(boolean.class, Dbfs::flag);
        line.setExecutionStrategy(Dbfs::execute);
        line.setParameterExceptionHandler(Dbfs::wrongArguments);
        line.setExecutionExceptionHandler((failure, failed, parsed) -> complain(failed, failure));
        return line;
    }

    private static boolean flag(String text) {
        SettingType<Boolean> type = SettingType.flag();
        return type.parse(text)
                .orElseThrow(() -> new TypeConversionException(text + " (expected: " + type.expected() + ")"));
    }

    private static void addCommonOptions(CommandLine line) {
        CommandSpec command = line.getCommandSpec();
        if (!command.helpCommand()) {
            CommonOptions.addTo(command, logs(command));
            line.getSubcommands().values().forEach(Dbfs::addCommonOptions);
        }
    }

    /** A command that only selects a subcommand has no options of its own. */
    private static boolean logs(CommandSpec command) {
        boolean onlySelects =
                !command.subcommands().isEmpty() && command.options().isEmpty();
        return command.parent() != null && !onlySelects && !NEVER_LOG.contains(command.qualifiedName());
    }

    /** Runs the last command on the line, and then closes the client that it has opened. */
    private static int execute(ParseResult parsed) {
        List<CommandLine> commands = parsed.asCommandLineList();
        CommandLine last = commands.get(commands.size() - 1);
        Logs.ofTool(CommonOptions.isVerbose(last.getCommandSpec()));
        try {
            return new CommandLine.RunLast().execute(parsed);
        } finally {
            last.getOut().flush();
            for (Object mixin : last.getMixins().values()) {
                if (mixin instanceof SystemChoice system) {
                    system.close();
                }
            }
        }
    }

    @Override
    protected void run() {
        throw invalid("a command is missing");
    }

    @Override
    public CommandLine parserFor(String name) {
        return commandLine(Commands.neededFor(name));
    }

    private static int wrongArguments(ParameterException wrong, String[] arguments) {
        CommandLine command = wrong.getCommandLine();
        String name = command.getCommandSpec().qualifiedName();
        String message = ArgumentErrors.describe(wrong);
        command.getErr()
                .println(JournalLines.errorPrefix() + "dbfs: " + Quoting.line(message) + " (see: " + name + " --help)");
        return ExitCode.USAGE;
    }

    private static int complain(CommandLine command, Exception failure) {
        CommandError error = CommandError.about(failure);
        command.getErr().println(JournalLines.errorPrefix() + "dbfs: " + error.line());
        if (error.expected()) {
            LoggerFactory.getLogger(Dbfs.class).debug("{}", error.line(), failure);
        } else {
            LoggerFactory.getLogger(Dbfs.class).error("{}", error.line(), failure);
        }
        return error.exitCode();
    }
}
