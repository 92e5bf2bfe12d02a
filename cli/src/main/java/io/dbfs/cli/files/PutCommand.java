package io.dbfs.cli.files;

import io.dbfs.cli.base.PathOperands;
import io.dbfs.commands.InterruptedUploads;
import io.dbfs.commands.ParallelCopies;
import io.dbfs.commands.RemotePaths;
import io.dbfs.commands.TreePath;
import io.dbfs.commands.TreeUpload;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Name;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;
import io.dbfs.host.StandardStreams;
import io.dbfs.host.SystemPath;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.path.FilePath;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs put}. */
@Command(
        name = "put",
        description = {
            "Uploads local files.",
            "Each file appears only when all of its data is durable on the required number of nodes (two"
                    + " by default). If a gateway fails, the upload continues on another one.",
            "Modes and owners follow `cp`. If an entry cannot be copied, the rest is copied and the exit status is 1."
        },
        footer = {"dbfs put today.csv /reports/", "dbfs put -r photos /archive/ --at host1:7500"})
final class PutCommand extends FilesCommand implements PathOperands.Source {
    @Parameters(
            paramLabel = "LOCAL... REMOTE",
            arity = "2..*",
            hideParamSyntax = true,
            description = "The local files to upload, or `-` for standard input, followed by the destination: a"
                    + " directory or a file path. Missing directories are created.")
    private List<String> paths;

    @Mixin
    private CopyOptions options;

    @Option(
            names = "--resume",
            description = "Resume interrupted uploads to the same paths if a digest shows that the data is unchanged.")
    private boolean resumes;

    @Option(
            names = {"-L", "--dereference"},
            description = "Follow symbolic links inside directories instead of copying them as links.")
    private boolean followsLinks;

    @Override
    public List<String> pathOperands() {
        return paths.subList(paths.size() - 1, paths.size());
    }

    @Override
    protected void run(FilesClient client, FilePrinter printer) throws IOException {
        List<String> sources = paths.subList(0, paths.size() - 1);
        String target = SystemPath.ofOperand(paths.get(paths.size() - 1), name -> true, UnaryOperator.identity());
        RemotePaths remotePaths = new RemotePaths(client);
        FilePath remote = remotePaths.resolve(target);
        boolean into = sources.size() > 1
                || target.endsWith("/")
                || SystemPath.endsWithDots(target)
                || remotePaths.directory(remote).isPresent();
        if (into && sources.stream().anyMatch(StandardStreams::isMeant)) {
            throw CommandFailure.usage(
                    Quoting.name(target) + " is a directory (expected: a file path when uploading standard input)");
        }
        InterruptedUploads interrupted = new InterruptedUploads(client, resumes ? client.transfers() : List.of());
        try (ParallelCopies copies = options.start(printer)) {
            TreeUpload upload = new TreeUpload(client, options.rules(), copies, interrupted, followsLinks);
            for (String source : sources) {
                if (StandardStreams.isMeant(source)) {
                    upload.uploadInput(TreePath.of(remote.toBytes()));
                } else {
                    copies.attempt(
                            Quoting.name(source),
                            () -> upload.upload(
                                    source,
                                    TreePath.of((into ? inside(remote, source) : remote).toBytes()),
                                    sources.size() > 1));
                }
            }
            copies.finish();
        }
    }

    /** As for cp, {@code DIR/.} means the entries of a directory. */
    private static FilePath inside(FilePath directory, String source) {
        String path = source.replaceFirst("/+\\z", "");
        return path.isEmpty() || SystemPath.endsWithDots(path)
                ? directory
                : directory.resolve(Name.of(ByteText.encode(path.substring(path.lastIndexOf('/') + 1))
                        .toByteArray()));
    }
}
