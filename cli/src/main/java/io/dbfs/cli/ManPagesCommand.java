package io.dbfs.cli;

import io.dbfs.cli.base.BaseCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** {@code dbfs man-pages DIR}, for the installer. */
@Command(
        name = "man-pages",
        hidden = true,
        description = "Writes a man page for each command.",
        footer = "dbfs man-pages /usr/local/share/man/man1")
final class ManPagesCommand extends BaseCommand {

    @Parameters(paramLabel = "DIR", description = "The output directory, such as /usr/local/share/man/man1.")
    private Path directory;

    @Override
    protected void run() throws IOException {
        List<CommandSpec> commands = CommandTree.all(spec().root());
        Files.createDirectories(directory);
        for (CommandSpec command : commands) {
            Files.writeString(directory.resolve(ManPage.name(command) + ".1"), ManPage.of(command));
        }
    }
}
