package io.dbfs.cli.monitor;

import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.SystemOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code dbfs console}. */
@Command(
        name = "console",
        description = {
            "Prints a login link for the web console.",
            "The link works once, within an hour. It grants administrator access, so keep it secret."
        },
        footer = {"dbfs console", "dbfs console --read-only"})
final class ConsoleCommand extends BaseCommand {
    @Mixin
    private SystemOptions system;

    @Option(
            names = "--read-only",
            description = "The session can view everything, including files, but change nothing.")
    private boolean readOnly;

    @Mixin
    private Output.Document output;

    @Override
    protected void run() {
        output.print(system.admin().consoles().createLink(readOnly), (link, out) -> {
            out.println("Open this link within an hour. It logs in once, "
                    + (link.readOnly() ? "read-only:" : "as an administrator:"));
            out.println("  " + link.link());
        });
    }
}
