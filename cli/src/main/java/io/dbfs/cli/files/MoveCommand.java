package io.dbfs.cli.files;

import io.dbfs.admin.connection.GatewayFailures;
import io.dbfs.cli.base.PathOperands;
import io.dbfs.commands.Outcomes;
import io.dbfs.commands.RemotePaths;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.text.Quoting;
import io.dbfs.files.FileInfo;
import io.dbfs.files.UpdateRequest;
import io.dbfs.host.CommandError;
import io.dbfs.host.SystemPath;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.path.FilePath;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dbfs mv}. */
@Command(
        name = "mv",
        description = {
            "Renames a file or directory, or moves several into a directory.",
            "Each move is atomic and replaces an existing file."
        },
        footer = {"dbfs mv /reports/draft.csv /reports/final.csv", "dbfs mv '/reports/*.csv' /archive"})
final class MoveCommand extends FilesCommand implements PathOperands.Source {
    @Parameters(
            paramLabel = "SOURCE... TARGET",
            arity = "2..*",
            hideParamSyntax = true,
            description =
                    "The files or directories to move, followed by the new path or an existing directory. Quote the wildcards"
                            + " `*`, `?` and `[...]`.")
    private List<String> paths;

    @Mixin
    private GlobOption glob;

    @Override
    public List<String> pathOperands() {
        return paths;
    }

    @Override
    protected void run(FilesClient client, FilePrinter printer) {
        RemotePaths remote = new RemotePaths(client);
        Outcomes outcomes = new Outcomes(printer.err()::println);
        // Patterns are expanded first, so that a file that has been moved cannot match again.
        List<FilePath> sources = new ArrayList<>();
        for (String operand : paths.subList(0, paths.size() - 1)) {
            outcomes.attempt(() -> remote.expand(pattern(operand), sources::add));
        }
        String operand = paths.get(paths.size() - 1);
        FilePath target = remote.resolve(SystemPath.fromRoot(operand));
        boolean isDirectory = remote.directory(target).isPresent();
        boolean needsDirectory = paths.size() > 2
                || sources.size() > 1
                || (operand.endsWith("/")
                        && sources.stream()
                                .anyMatch(source -> remote.directory(source).isEmpty()));
        if (!isDirectory && !sources.isEmpty()) {
            FilePath directory = needsDirectory ? target : target.parent();
            remote.requireDirectory(directory, "create it with: dbfs mkdir -p " + directory);
        }
        Set<FilePath> moved = new HashSet<>();
        for (FilePath source : sources) {
            outcomes.count(() -> {
                if (source.isRoot()) {
                    throw CommandFailure.failed("the root directory cannot be moved");
                }
                FilePath destination = isDirectory
                        ? target.resolve(source.names().get(source.names().size() - 1))
                        : target;
                if (moved.contains(destination)) {
                    throw CommandFailure.failed(
                            "will not overwrite " + destination + ", which was just moved there, with " + source);
                }
                printer.file(rename(client, source, destination));
                moved.add(destination);
            });
        }
        outcomes.finish("paths were not moved");
    }

    private static FileInfo rename(FilesClient client, FilePath source, FilePath destination) {
        try {
            return client.update(UpdateRequest.newBuilder()
                    .setPath(source.toBytes())
                    .setRename(destination.toBytes())
                    .build());
        } catch (StatusRuntimeException e) {
            if (GatewayFailures.isUnreachable(e)) {
                throw e;
            }
            CommandError error = CommandError.about(e);
            throw CommandFailure.of(error.exitCode(), error.line() + " (moving " + source + " to " + destination + ")");
        }
    }

    private String pattern(String operand) {
        if (SystemPath.endsWithDots(operand)) {
            throw CommandFailure.failed(
                    Quoting.name(operand) + ": refusing to move '.' or '..'; name the directory instead");
        }
        return glob.pattern(operand);
    }
}
