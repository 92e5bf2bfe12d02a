package io.dbfs.cli.files;

import io.dbfs.cli.base.PathOperands;
import io.dbfs.commands.Outcomes;
import io.dbfs.commands.RemotePaths;
import io.dbfs.host.StandardStreams;
import io.dbfs.services.client.FilesClient;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dbfs cat}. */
@Command(
        name = "cat",
        description = "Writes the contents of files to standard output.",
        footer = "dbfs cat /reports/today.csv")
final class CatCommand extends FilesCommand implements PathOperands.Source {
    @Parameters(
            paramLabel = "PATH",
            arity = "1..*",
            description = "The files. Quote the wildcards `*`, `?` and `[...]`.")
    private List<String> paths;

    @Mixin
    private GlobOption glob;

    @Override
    public List<String> pathOperands() {
        return paths;
    }

    @Override
    protected void run(FilesClient client, FilePrinter printer) throws IOException {
        print(client, paths, glob, printer);
    }

    /** Writes the files to standard output in order, and continues after one that cannot be read. */
    static void print(FilesClient client, List<String> sources, GlobOption glob, FilePrinter printer)
            throws IOException {
        Outcomes outcomes = new Outcomes(printer.err()::println);
        try (OutputStream out = StandardStreams.output()) {
            for (String source : sources) {
                outcomes.attempt(() -> new RemotePaths(client)
                        .expand(
                                glob.pattern(source),
                                file -> outcomes.count(Outcomes.naming(
                                        file, () -> client.download(file.toBytes(), 0, out, bytes -> {})))));
            }
        }
        outcomes.finish("files were not copied");
    }
}
