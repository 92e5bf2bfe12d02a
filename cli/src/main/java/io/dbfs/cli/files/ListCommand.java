package io.dbfs.cli.files;

import io.dbfs.cli.base.NameOutput;
import io.dbfs.cli.base.PathOperands;
import io.dbfs.commands.Outcomes;
import io.dbfs.commands.RemotePaths;
import io.dbfs.commands.RemoteTree;
import io.dbfs.commands.TreePath;
import io.dbfs.common.CommandFailure;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FileType;
import io.dbfs.host.SystemPath;
import io.dbfs.host.UserIds;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.path.FilePath;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs ls}. */
@Command(
        name = "ls",
        description = {
            "Lists directories.",
            "Entries are shown with their full paths, unsorted and including hidden ones."
        },
        footer = "dbfs ls -l /reports")
final class ListCommand extends FilesCommand implements PathOperands.Source {
    @Parameters(paramLabel = "PATH", description = "Files or directories. Quote the wildcards `*`, `?` and `[...]`.")
    private List<String> paths = List.of();

    @Option(
            names = "-l",
            description = "Also show the type, permissions, link count, owner, group, size and modification time.")
    private boolean details;

    @Option(
            names = {"-R", "--recursive"},
            description = "List subdirectories recursively.")
    private boolean recursive;

    @Option(
            names = "--user",
            paramLabel = "NAME|UID",
            description = "List everything that this user owns under the directories (default: /), without a directory"
                    + " traversal.")
    private Optional<String> user = Optional.empty();

    @Mixin
    private GlobOption glob;

    @Mixin
    private NameOutput names;

    @Override
    public List<String> pathOperands() {
        return paths;
    }

    @Override
    protected void run(FilesClient client, FilePrinter printer) throws IOException {
        if (paths.isEmpty() && user.isEmpty()) {
            throw CommandFailure.usage("a path is missing, such as /");
        }
        Optional<Integer> owner = user.isEmpty() ? Optional.empty() : Optional.of(UserIds.of("--user", user.get()));
        Outcomes outcomes = new Outcomes(printer.err()::println);
        for (String operand : paths.isEmpty() ? List.of("/") : paths) {
            boolean follows = !details || operand.endsWith("/") || SystemPath.endsWithDots(operand);
            outcomes.attempt(() -> new RemotePaths(client)
                    .expand(
                            glob.pattern(operand),
                            path -> outcomes.attempt(() -> {
                                if (owner.isPresent()) {
                                    client.listOwned(path.toBytes(), owner.get(), entry -> print(entry, printer));
                                } else {
                                    list(client, describe(client, path, follows), printer, outcomes);
                                }
                            })));
        }
        outcomes.finish("paths could not be listed");
    }

    /** As in ls(1), a symbolic link is only followed if it leads to a directory. */
    private static FileInfo describe(FilesClient client, FilePath path, boolean follows) {
        FileInfo file = client.stat(path.toBytes(), /* follows= */ false);
        return follows && file.getType() == FileType.SYMLINK
                ? new RemotePaths(client).directory(path).orElse(file)
                : file;
    }

    private void list(FilesClient client, FileInfo top, FilePrinter printer, Outcomes outcomes) {
        if (top.getType() != FileType.DIRECTORY) {
            outcomes.count(() -> print(top, printer));
            return;
        }
        RemoteTree tree = new RemoteTree(client);
        tree.enter(new RemoteTree.Found(TreePath.of(top.getPath()), top));
        Outcomes.Step step = () -> tree.next().ifPresent(entry -> {
            outcomes.count(() -> print(entry.described(), printer));
            if (recursive && entry.info().getType() == FileType.DIRECTORY) {
                tree.enter(entry);
            }
        });
        while (!tree.isDone() && !printer.isBroken()) {
            outcomes.attempt(step);
        }
    }

    private void print(FileInfo file, FilePrinter printer) {
        printer.text(names.entry(details ? FileText.line(file, names) : names.name(file.getPath())));
        printer.file(file);
    }
}
