package io.dbfs.cli.start;

import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.common.Version;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code dbfs version}. */
@Command(name = "version", description = "Shows the version.", footer = "dbfs version")
public final class VersionCommand extends BaseCommand {
    @Mixin
    private Output.Document output;

    /** The JSON format. */
    private record Release(String version, String java) {}

    @Override
    protected void run() {
        output.println(new Release(Version.current(), Runtime.version().toString()), text());
    }

    /** Returns the versions of DBFS and of Java in one line. */
    public static String text() {
        return "dbfs " + Version.current() + " (java " + Runtime.version() + ")";
    }
}
