package io.dbfs.cli;

import io.dbfs.cli.backup.BackupCommand;
import io.dbfs.cli.check.FsckCommand;
import io.dbfs.cli.check.GcCommand;
import io.dbfs.cli.cluster.ClusterCommand;
import io.dbfs.cli.doctor.DoctorCommand;
import io.dbfs.cli.explain.InfoCommand;
import io.dbfs.cli.explain.WhatIfCommand;
import io.dbfs.cli.explain.WhyCommand;
import io.dbfs.cli.export.ExportCommand;
import io.dbfs.cli.files.ConnectionCommand;
import io.dbfs.cli.files.FilesCommand;
import io.dbfs.cli.files.FindCommand;
import io.dbfs.cli.files.ListCommand;
import io.dbfs.cli.files.RemoveCommand;
import io.dbfs.cli.files.StatCommand;
import io.dbfs.cli.files.TagCommand;
import io.dbfs.cli.files.TransfersCommand;
import io.dbfs.cli.files.UpdateCommand;
import io.dbfs.cli.files.WatchCommand;
import io.dbfs.cli.files.copy.GetCommand;
import io.dbfs.cli.files.copy.PutCommand;
import io.dbfs.cli.health.HealthCommand;
import io.dbfs.cli.health.ProfileCommand;
import io.dbfs.cli.health.SlowCommand;
import io.dbfs.cli.health.TopCommand;
import io.dbfs.cli.host.CertCommand;
import io.dbfs.cli.host.InitCommand;
import io.dbfs.cli.host.JoinCommand;
import io.dbfs.cli.host.TokenCommand;
import io.dbfs.cli.io.BenchCommand;
import io.dbfs.cli.io.WarmupCommand;
import io.dbfs.cli.leave.LeaveCommand;
import io.dbfs.cli.manual.CommandReferenceCommand;
import io.dbfs.cli.manual.CompletionCommand;
import io.dbfs.cli.manual.HelpLayout;
import io.dbfs.cli.manual.ManPagesCommand;
import io.dbfs.cli.manual.Suggestions;
import io.dbfs.cli.options.ByteArguments;
import io.dbfs.cli.options.ByteTextWriter;
import io.dbfs.cli.options.CliError;
import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.JournalLines;
import io.dbfs.cli.options.JsonText;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.policy.PolicyCommand;
import io.dbfs.cli.scrub.ScrubCommand;
import io.dbfs.cli.security.SecurityCommand;
import io.dbfs.cli.support.SupportBundleCommand;
import io.dbfs.cli.task.TasksCommand;
import io.dbfs.cli.upgrade.UpgradeCommand;
import io.dbfs.cli.user.UserCommand;
import io.dbfs.cli.walk.DuCommand;
import io.dbfs.common.Version;
import io.dbfs.common.text.Quoting;
import io.dbfs.daemon.process.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command {@code dbfs}. */
@Command(
        name = "dbfs",
        description = "DBFS is a distributed filesystem that mounts as an ordinary directory.",
        footer = {"dbfs up /mnt/dbfs --daemon", "dbfs status", "dbfs node drain --help"},
        subcommands = {
            InitCommand.class,
            JoinCommand.class,
            LeaveCommand.class,
            TokenCommand.class,
            CertCommand.class,
            UserCommand.class,
            SecurityCommand.class,
            ExportCommand.class,
            UpCommand.class,
            DownCommand.class,
            SupernodeCommand.class,
            NodeCommand.class,
            ClusterCommand.class,
            PolicyCommand.class,
            GatewayCommand.class,
            MountCommand.class,
            UmountCommand.class,
            CsiCommand.class,
            StatusCommand.class,
            HealthCommand.class,
            SlowCommand.class,
            TopCommand.class,
            ProfileCommand.class,
            DoctorCommand.class,
            WhyCommand.class,
            InfoCommand.class,
            DuCommand.class,
            ScrubCommand.class,
            FsckCommand.class,
            GcCommand.class,
            WhatIfCommand.class,
            TasksCommand.class,
            WarmupCommand.class,
            BenchCommand.class,
            SupportBundleCommand.class,
            PutCommand.class,
            GetCommand.class,
            ListCommand.class,
            StatCommand.class,
            RemoveCommand.class,
            UpdateCommand.class,
            TagCommand.class,
            TransfersCommand.class,
            ConnectionCommand.class,
            FindCommand.class,
            WatchCommand.class,
            UpgradeCommand.class,
            BackupCommand.class,
            ConfigCommand.class,
            CompletionCommand.class,
            ManPagesCommand.class,
            CommandReferenceCommand.class,
            Dbfs.VersionCommand.class,
            HelpCommand.class
        },
        synopsisSubcommandLabel = "COMMAND",
        exitCodeListHeading = "%nExit status (except for `dbfs health`):%n",
        exitCodeList = {
            "0:The command succeeded.",
            "1:The command failed, or a check found problems. The last line on standard error gives the reason.",
            "2:The arguments or the configuration are invalid.",
            "3:The system is not running or cannot be reached.",
            "4:`dbfs status` found a Raft replica that is not running, or `dbfs whatif` predicts data loss or an"
                    + " outage."
        })
public final class Dbfs implements Runnable {
    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version and exit.")
    @SuppressWarnings("UnusedVariable") // used by picocli
    private boolean version;

    /** Runs the command and exits with its status. */
    public static void main(String[] arguments) throws IOException {
        CommandLine line = commandLine();
        CommandLine command =
                arguments.length == 0 ? null : line.getSubcommands().get(arguments[0]);
        // For these commands, @NAME is a file name and not a file of arguments.
        line.setExpandAtFiles(command == null || !(command.getCommandSpec().userObject() instanceof FilesCommand));
        System.exit(line.execute(ByteArguments.restore(arguments)));
    }

    /** The picocli command with our error handling. */
    public static CommandLine commandLine() {
        Logs.quietLibraries();
        CommandLine line = new CommandLine(new Dbfs());
        line.getCommandSpec().version(version());
        HelpLayout.apply(line);
        line.setOut(new PrintWriter(new ByteTextWriter(System.out), true));
        line.setErr(new PrintWriter(System.err, true, StandardCharsets.UTF_8));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setParameterExceptionHandler(Dbfs::wrongArguments);
        line.setExecutionExceptionHandler((failure, failed, parsed) -> complain(failed, failure));
        return line;
    }

    @Override
    public void run() {
        Logs.ofTool(common);
        throw new ParameterException(spec.commandLine(), "a command is missing");
    }

    private static String version() {
        return "dbfs " + Version.current() + " (java " + Runtime.version() + ")";
    }

    private static int wrongArguments(ParameterException wrong, String[] arguments) {
        CommandLine command = wrong.getCommandLine();
        String name = command.getCommandSpec().qualifiedName();
        String message = wrong instanceof UnmatchedArgumentException unmatched
                ? unknownWord(unmatched)
                : String.valueOf(wrong.getMessage()).lines().findFirst().orElse("invalid arguments");
        command.getErr()
                .println(JournalLines.errorPrefix() + "dbfs: " + Quoting.line(message) + " (see: " + name + " --help)");
        return ExitCode.USAGE;
    }

    /** Returns the error for an unknown word, with the most similar commands or options. */
    private static String unknownWord(UnmatchedArgumentException unmatched) {
        CommandLine command = unmatched.getCommandLine();
        String word = unmatched.getUnmatched().get(0);
        boolean option = word.startsWith("-");
        if (!option && command.getSubcommands().isEmpty()) {
            return "unexpected argument: " + word;
        }
        List<String> similar = option
                ? Suggestions.options(command.getCommandSpec(), word)
                : Suggestions.commands(command.getCommandSpec(), word);
        String hint = similar.isEmpty() ? "" : "; did you mean " + String.join(" or ", similar) + "?";
        return "unknown " + (option ? "option " : "command ") + word + hint;
    }

    private static int complain(CommandLine command, Exception failure) {
        CliError error = CliError.about(failure);
        command.getErr().println(JournalLines.errorPrefix() + "dbfs: " + error.line());
        if (error.expected()) {
            LoggerFactory.getLogger(Dbfs.class).debug("{}", error.line(), failure);
        } else {
            LoggerFactory.getLogger(Dbfs.class).error("{}", error.line(), failure);
        }
        return error.exitCode();
    }

    /** {@code dbfs version}. */
    @Command(name = "version", description = "Shows the version.", footer = "dbfs version")
    static final class VersionCommand implements Runnable {
        @Spec
        private CommandSpec spec;

        @Mixin
        private CommonOptions common;

        @Option(names = "--json", description = "Print the output as JSON.")
        private boolean json;

        @Override
        public void run() {
            Logs.ofTool(common);
            Release release = new Release(Version.current(), Runtime.version().toString());
            spec.commandLine().getOut().println(json ? JsonText.of(release) : version());
        }

        /** The JSON format. */
        private record Release(String version, String java) {}
    }
}
