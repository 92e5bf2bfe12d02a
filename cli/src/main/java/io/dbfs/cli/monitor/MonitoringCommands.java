package io.dbfs.cli.monitor;

import io.dbfs.cli.base.NamedCommand;
import java.util.List;

/** The commands for monitoring, in the order of the help. */
public final class MonitoringCommands {
    public static final List<NamedCommand> ALL = List.of(
            new NamedCommand("status", StatusCommand.class),
            new NamedCommand("health", HealthCommand.class),
            new NamedCommand("console", ConsoleCommand.class),
            new NamedCommand("top", TopCommand.class),
            new NamedCommand("slow", SlowCommand.class),
            new NamedCommand("profile", ProfileCommand.class),
            new NamedCommand("tasks", TasksCommand.class),
            new NamedCommand("bench", BenchCommand.class),
            new NamedCommand("support-bundle", SupportBundleCommand.class));

    private MonitoringCommands() {}
}
