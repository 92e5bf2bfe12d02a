package io.dbfs.cli;

import io.dbfs.cli.base.BaseCommand;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

/** {@code dbfs command-reference}, which generates docs/commands.md. */
@Command(name = "command-reference", hidden = true, description = "Prints the command reference in Markdown.")
final class CommandReferenceCommand extends BaseCommand {

    @Override
    protected void run() {
        PrintWriter out = out();
        out.print(CommandReference.of(spec().root()));
        out.flush();
    }
}
