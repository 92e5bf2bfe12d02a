package io.dbfs.cli.files;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.text.ByteText;
import io.dbfs.files.FileInfo;
import io.dbfs.files.UpdateRequest;
import io.dbfs.files.WriteRange;
import io.dbfs.host.StandardStreams;
import io.dbfs.services.client.FilesClient;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs update}. */
@Command(
        name = "update",
        description = "Appends to, overwrites, truncates or renames a file, or sets its mode.",
        footer = {
            "dbfs update /logs/app.log --append today.log",
            "dbfs update /reports/draft.csv --rename /reports/final.csv"
        })
final class UpdateCommand extends FilesCommand {
    private static final int PIECE_BYTES = 1 << 20;

    @Parameters(
            paramLabel = "PATH",
            converter = PathArgument.class,
            description = "The file to change. With --rename or --mode, it can also be a directory.")
    private String path;

    @ArgGroup(multiplicity = "1")
    private Change change = new Change();

    @Option(
            names = "--offset",
            paramLabel = "SIZE",
            defaultValue = "0",
            description = "The offset at which --write starts (default: ${DEFAULT-VALUE}).")
    private String offset;

    /** One of these is given. */
    private static final class Change {
        @Option(
                names = "--append",
                paramLabel = "FILE",
                description =
                        "Append the contents of a local file, in atomic pieces of 1 MiB. Use `-` for standard input.")
        private @Nullable String appended;

        @Option(
                names = "--write",
                paramLabel = "FILE",
                description = "Overwrite the data at --offset with the contents of a local file.")
        private @Nullable String written;

        @Option(
                names = "--truncate",
                paramLabel = "SIZE",
                description = "Truncate or extend the file to this size, such as 4096 or 8MiB.")
        private @Nullable String size;

        @Option(
                names = "--rename",
                paramLabel = "NEW",
                converter = PathArgument.class,
                description = "Move the file to this path, replacing any existing file.")
        private @Nullable String newPath;

        @Option(names = "--mode", paramLabel = "OCTAL", description = "Set the permission bits, such as 0640.")
        private @Nullable String mode;
    }

    @Override
    protected void run(FilesClient client, FilePrinter printer) throws IOException {
        printer.file(update(client));
    }

    private FileInfo update(FilesClient client) throws IOException {
        if (change.appended != null) {
            return send(client, change.appended, (request, bytes) -> request.setAppend(bytes));
        }
        if (change.written != null) {
            long[] position = {size("--offset", offset)};
            return send(client, change.written, (request, bytes) -> {
                request.setWrite(WriteRange.newBuilder().setOffset(position[0]).setData(bytes));
                position[0] += bytes.size();
            });
        }
        UpdateRequest.Builder request = request();
        if (change.size != null) {
            request.setTruncate(size("--truncate", change.size));
        } else if (change.newPath != null) {
            request.setRename(ByteText.encode(change.newPath));
        } else {
            request.setMode(ArgumentChecks.mode(String.valueOf(change.mode)));
        }
        return client.update(request.build());
    }

    private UpdateRequest.Builder request() {
        return UpdateRequest.newBuilder().setPath(ByteText.encode(path));
    }

    private FileInfo send(FilesClient client, String file, BiConsumer<UpdateRequest.Builder, ByteString> change)
            throws IOException {
        try (InputStream in = StandardStreams.open(file)) {
            while (true) {
                byte[] bytes = in.readNBytes(PIECE_BYTES);
                UpdateRequest.Builder request = request();
                change.accept(request, UnsafeByteOperations.unsafeWrap(bytes));
                FileInfo updated = client.update(request.build());
                if (bytes.length < PIECE_BYTES) {
                    return updated;
                }
            }
        }
    }

    private static long size(String option, String text) {
        return Quantities.bytes(text)
                .orElseThrow(
                        () -> CommandFailure.usage(option + ": " + text + " (expected: a size, such as 4096 or 8MiB)"));
    }
}
