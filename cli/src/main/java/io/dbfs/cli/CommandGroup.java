package io.dbfs.cli;

import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** The groups in which {@code dbfs --help} and the command reference list the top-level commands. */
public enum CommandGroup {
    GETTING_STARTED("Getting started"),
    FILES("Files"),
    MONITORING("Monitoring"),
    STORAGE("Storage"),
    SECURITY("Security"),
    SERVERS("Servers");

    /** A root command that assigns its subcommands to groups. */
    public interface Members {
        /** Returns the names of the commands in a group, in the order in which they are listed. */
        List<String> commandsOf(CommandGroup group);
    }

    private final String title;

    CommandGroup(String title) {
        this.title = title;
    }

    /** Returns the heading of this group. */
    public String title() {
        return title;
    }

    /** Returns the names of the commands in this group. */
    public List<String> commands(CommandSpec root) {
        return ((Members) root.userObject()).commandsOf(this);
    }
}
