package io.dbfs.cli.files.copy;

import com.google.protobuf.ByteString;
import io.dbfs.cli.files.FilePrinter;
import io.dbfs.cli.files.FilesCommand;
import io.dbfs.cli.files.GlobOption;
import io.dbfs.cli.files.Outcomes;
import io.dbfs.cli.files.RemotePaths;
import io.dbfs.cli.files.StandardStreams;
import io.dbfs.cli.system.LocalPaths;
import io.dbfs.cli.system.SystemPath;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FileType;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.path.FilePath;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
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
public final class GetCommand extends FilesCommand {
    private static final ByteString HERE = ByteString.copyFromUtf8(".");
    private static final Pattern WILDCARD_DIRECTORY = Pattern.compile("[*?\\[].*/", Pattern.DOTALL);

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
    protected void run(FilesClient client, FilePrinter printer) throws IOException {
        List<String> sources = paths.subList(0, paths.size() - 1);
        String target = paths.get(paths.size() - 1);
        if (StandardStreams.isMeant(target)) {
            print(client, sources, printer);
            return;
        }
        if (target.isEmpty()) {
            throw CommandFailure.usage("the destination is empty (expected: a local path)");
        }
        try (ParallelCopies copies = options.start(printer)) {
            Operands operands = new Operands(client, copies, target, sources.size() > 1);
            for (String source : sources) {
                copies.attempt(Quoting.name(source), () -> operands.expand(source));
            }
            copies.finish();
        }
    }

    private void print(FilesClient client, List<String> sources, FilePrinter printer) throws IOException {
        Outcomes outcomes = new Outcomes(printer.err()::println);
        try (OutputStream out = StandardStreams.output()) {
            for (String source : sources) {
                outcomes.attempt(() -> new RemotePaths(client)
                        .expand(
                                glob.pattern(source),
                                file -> outcomes.count(() -> client.download(file.toBytes(), 0, out, bytes -> {}))));
            }
        }
        outcomes.finish("files were not copied");
    }

    /** Decides where each match of the operands goes. */
    private final class Operands {
        private final FilesClient client;
        private final ParallelCopies copies;
        private final TreeDownload download;
        private final Path target;
        private final boolean several;
        private boolean into;
        /** The first match waits here until it is known whether it is the only one. */
        private @Nullable FilePath first;

        Operands(FilesClient client, ParallelCopies copies, String target, boolean several) {
            this.client = client;
            this.copies = copies;
            this.download = new TreeDownload(client, options, copies);
            this.target = LocalPaths.of(target);
            this.several = several;
            this.into = several || target.endsWith("/") || Files.isDirectory(this.target);
        }

        void expand(String operand) {
            new RemotePaths(client).expand(glob.pattern(operand), match -> {
                if (!into && first == null) {
                    first = match;
                    return;
                }
                into = true;
                copyFirst(operand);
                copies.attempt(match, () -> copy(match, operand));
            });
            copyFirst(operand);
        }

        private void copyFirst(String operand) {
            FilePath match = first;
            first = null;
            if (match != null) {
                copies.attempt(match, () -> copy(match, operand));
            }
        }

        private void copy(FilePath match, String operand) throws IOException {
            FileInfo source = client.stat(match.toBytes(), true);
            boolean isDirectory = source.getType() == FileType.DIRECTORY;
            if (isDirectory) {
                options.requireRecursive(match);
            }
            if (into) {
                ByteString name = match.isRoot() || SystemPath.endsWithDots(operand)
                        ? HERE
                        : ByteString.copyFrom(match.last().toBytes());
                // The entries of one directory cannot collide, so their names need not be remembered.
                if (several || WILDCARD_DIRECTORY.matcher(operand).find()) {
                    copies.claim(name, isDirectory);
                }
                download.download(source, Files.isDirectory(target) ? target : Files.createDirectories(target), name);
            } else if (!isDirectory && Files.exists(target) && !Files.isRegularFile(target)) {
                download.downloadInto(source, target);
            } else {
                // The destination itself is the user's choice, so a symbolic link there is followed.
                Path real = Files.exists(target) ? target.toRealPath() : target;
                Path directory = Objects.requireNonNull(real.getParent());
                if (isDirectory && !Files.isDirectory(directory)) {
                    Files.createDirectories(directory);
                }
                String path = LocalPaths.text(real);
                download.download(source, directory, ByteText.encode(path.substring(path.lastIndexOf('/') + 1)));
            }
        }
    }
}
