package io.dbfs.cli.files;

import io.dbfs.admin.json.JsonText;
import io.dbfs.cli.base.PathOperands;
import io.dbfs.commands.Outcomes;
import io.dbfs.commands.RemotePaths;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.text.Quoting;
import io.dbfs.files.FileType;
import io.dbfs.host.CommandError;
import io.dbfs.host.SystemPath;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.path.FilePath;
import io.grpc.StatusRuntimeException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs rm}. */
@Command(
        name = "rm",
        description = {
            "Deletes files and directories.",
            "Without -r, a directory must be empty. Symbolic links are not followed, and `.`, `..` and"
                    + " the root are refused. If something cannot be deleted, the rest is deleted and the exit status is 1."
        },
        footer = "dbfs rm -r /archive/photos")
final class RemoveCommand extends FilesCommand implements PathOperands.Source {
    @Parameters(
            paramLabel = "PATH",
            arity = "1..*",
            description = "Files or directories. Quote the wildcards `*`, `?` and `[...]`.")
    private List<String> paths;

    @Option(
            names = {"-r", "--recursive"},
            description = "Delete directories and their contents recursively.")
    private boolean recursive;

    @Mixin
    private GlobOption glob;

    @Override
    public List<String> pathOperands() {
        return paths;
    }

    @Override
    protected void run(FilesClient client, FilePrinter printer) {
        Outcomes outcomes = new Outcomes(printer.err()::println);
        for (String operand : paths) {
            outcomes.attempt(() -> {
                if (SystemPath.endsWithDots(operand)) {
                    throw CommandFailure.failed(
                            Quoting.name(operand) + ": refusing to remove '.' or '..'; name the directory instead");
                }
                new RemotePaths(client)
                        .expand(
                                glob.pattern(operand),
                                path -> outcomes.count(Outcomes.naming(
                                        path, () -> remove(client, path, operand.endsWith("/"), printer))));
            });
        }
        outcomes.finish("paths were not removed");
    }

    private void remove(FilesClient client, FilePath path, boolean mustBeDirectory, FilePrinter printer) {
        if (path.isRoot()) {
            throw CommandFailure.failed("refusing to remove the root directory; use '/*' to remove its entries");
        }
        if (mustBeDirectory && client.stat(path.toBytes(), /* follows= */ false).getType() != FileType.DIRECTORY) {
            throw new FsException(Errno.ENOTDIR, path + " is a symbolic link; omit the final slash to remove it");
        }
        try {
            printer.deleted(JsonText.path(path.toBytes()), client.delete(path.toBytes(), recursive));
        } catch (StatusRuntimeException e) {
            if (!recursive && CommandError.hasErrno(e, Errno.ENOTEMPTY)) {
                throw CommandFailure.failed(CommandError.about(e).line() + "; use -r to remove its contents too");
            }
            throw e;
        }
    }
}
