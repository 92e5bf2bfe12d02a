package io.dbfs.cli.files;

import io.dbfs.cli.base.PathOperands;
import io.dbfs.commands.DownloadOperands;
import io.dbfs.commands.ParallelCopies;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.text.Quoting;
import io.dbfs.host.StandardStreams;
import io.dbfs.services.client.FilesClient;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dbfs get}. */
@Command(
        name = "get",
        description = {
            "Downloads files to this host.",
            "Each file appears only when it is complete. If a gateway fails, the download continues on"
                    + " another one.",
            "Modes and owners follow `cp`. Symbolic links below the destination are never followed. If an entry cannot"
                    + " be copied, the rest is copied and the exit status is 1."
        },
        footer = {"dbfs get '/reports/*.csv' .", "dbfs get -r /archive/photos photos"})
final class GetCommand extends FilesCommand implements PathOperands.Source {

    @Parameters(
            paramLabel = "REMOTE... LOCAL",
            arity = "2..*",
            hideParamSyntax = true,
            description = "The files or directories to download, followed by the destination: a directory, a file"
                    + " path, or `-` for standard output. Quote the wildcards `*`, `?` and `[...]`.")
    private List<String> paths;

    @Mixin
    private CopyOptions options;

    @Mixin
    private GlobOption glob;

    @Override
    public List<String> pathOperands() {
        return paths.subList(0, paths.size() - 1);
    }

    @Override
    protected void run(FilesClient client, FilePrinter printer) throws IOException {
        List<String> sources = paths.subList(0, paths.size() - 1);
        String target = paths.get(paths.size() - 1);
        if (StandardStreams.isMeant(target)) {
            CatCommand.print(client, sources, glob, printer);
            return;
        }
        if (target.isEmpty()) {
            throw CommandFailure.usage("the destination is empty (expected: a local path)");
        }
        try (ParallelCopies copies = options.start(printer)) {
            DownloadOperands operands =
                    new DownloadOperands(client, options.rules(), copies, target, sources.size() > 1);
            for (String source : sources) {
                copies.attempt(Quoting.name(source), () -> operands.download(source, glob.pattern(source)));
            }
            copies.finish();
        }
    }
}
