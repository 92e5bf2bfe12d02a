package io.dbfs.cli.manual;

import java.util.List;

/** The groups in which {@code dbfs --help} and the command reference list the top-level commands. */
public enum CommandGroup {
    GETTING_STARTED("Getting started", "up down init join leave mount umount doctor version completion help"),
    FILES("Files", "ls stat find du info put get update rm tag watch transfers warmup connection"),
    MONITORING("Monitoring", "status health top slow profile tasks bench support-bundle"),
    STORAGE("Storage", "cluster policy why whatif scrub fsck gc backup"),
    SECURITY("Security", "token cert user export security"),
    SERVERS("Servers", "supernode node gateway csi config upgrade");

    private final String title;
    private final String commands;

    CommandGroup(String title, String commands) {
        this.title = title;
        this.commands = commands;
    }

    /** Returns the heading of this group. */
    public String title() {
        return title;
    }

    /** Returns the names of the commands in this group, in the order in which they are listed. */
    public List<String> commands() {
        return List.of(commands.split(" "));
    }
}
