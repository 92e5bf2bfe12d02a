package io.dbfs.cli.files;

import io.dbfs.admin.json.JsonText;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.NameOutput;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.cli.base.PathOperands;
import io.dbfs.cli.base.SnapshotTime;
import io.dbfs.commands.RemotePaths;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FileVersion;
import io.dbfs.files.SnapshotReference;
import io.dbfs.host.SystemPath;
import io.dbfs.services.client.FilesClient;
import io.grpc.StatusRuntimeException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code dbfs versions}. */
@Command(
        name = "versions",
        description = {
            "Lists the distinct versions of a file in all snapshots.",
            "Each version appears with the first snapshot that has it, and with a path at which it can be read. The file may have been deleted."
        },
        footer = "dbfs versions /reports/q4.csv")
final class VersionsCommand extends FilesCommand implements PathOperands.Source {
    @Parameters(paramLabel = "FILE", description = PathArgument.DESCRIPTION)
    private String path;

    /** The snapshot and its time are null for a version that only the live file has. */
    private record VersionView(
            @Nullable String snapshot,
            @Nullable String time,
            int snapshotCount,
            boolean current,
            long size,
            String mtime,
            String path) {}

    @Override
    public List<String> pathOperands() {
        return List.of(path);
    }

    @Override
    protected void run(FilesClient client, FilePrinter printer) {
        AlignedTable table = new AlignedTable("SNAPSHOT", "TAKEN", "SIZE", "MODIFIED", "PATH");
        for (FileVersion version : versions(client)) {
            FileInfo file = version.getInfo();
            boolean saved = version.hasSnapshot();
            SnapshotReference snapshot = version.getSnapshot();
            table.row(
                    (snapshot.getName() + (version.getCurrent() ? " (current)" : "")).strip(),
                    saved ? SnapshotTime.of(snapshot.getTimeNanos()) : "-",
                    file.getSize(),
                    SnapshotTime.of(file.getMtimeNanos()),
                    NameOutput.shown(file.getPath()));
            printer.object(new VersionView(
                    saved ? snapshot.getName() : null,
                    saved ? JsonText.time(snapshot.getTimeNanos()) : null,
                    version.getSnapshotCount(),
                    version.getCurrent(),
                    file.getSize(),
                    JsonText.time(file.getMtimeNanos()),
                    JsonText.path(file.getPath())));
        }
        printer.text(table);
    }

    private List<FileVersion> versions(FilesClient client) {
        try {
            return client.versions(
                    new RemotePaths(client).resolve(SystemPath.fromRoot(path)).toBytes());
        } catch (StatusRuntimeException e) {
            throw RestoreRun.explained(e);
        }
    }
}
