package io.dbfs.cli.start;

import io.dbfs.cli.base.NamedCommand;
import io.dbfs.cli.monitor.DoctorCommand;
import java.util.List;

/** The commands that set up, start and mount a system, in the order of the help. */
public final class StartCommands {
    public static final List<NamedCommand> ALL = List.of(
            new NamedCommand("up", UpCommand.class),
            new NamedCommand("down", DownCommand.class),
            new NamedCommand("init", InitCommand.class),
            new NamedCommand("join", JoinCommand.class),
            new NamedCommand("leave", LeaveCommand.class),
            new NamedCommand("mount", MountCommand.class),
            new NamedCommand("umount", UmountCommand.class),
            new NamedCommand("doctor", DoctorCommand.class),
            new NamedCommand("version", VersionCommand.class));

    private StartCommands() {}
}
