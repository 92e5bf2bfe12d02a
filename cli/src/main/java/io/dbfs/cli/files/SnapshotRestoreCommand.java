package io.dbfs.cli.files;

import io.dbfs.cli.base.PathOperands;
import io.dbfs.files.ExistingTarget;
import io.dbfs.services.client.FilesClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs snapshot restore}. */
@Command(
        name = "restore",
        description = {
            "Restores a file or a tree from a snapshot.",
            "The result shares its data with the snapshot, and appears only when it is complete. It keeps hard links, modes, times, ACLs and"
                    + " extended attributes, and if root restores it, owners and flags too. You need permission to read the source as it was"
                    + " in the snapshot, and to write to the destination."
        },
        footer = {
            "dbfs snapshot restore before-upgrade /projects/app --overwrite",
            "dbfs snapshot restore @14:02 /reports/q4.csv --to /reports/q4-old.csv"
        })
public final class SnapshotRestoreCommand extends FilesCommand implements PathOperands.Source {
    @Parameters(index = "0", paramLabel = "NAME", description = "The snapshot, or a time such as @14:02.")
    private String snapshot;

    @Parameters(
            index = "1",
            paramLabel = "PATH",
            description = "The path that the file or directory had in the snapshot.")
    private String path;

    @Option(
            names = "--to",
            paramLabel = "PATH",
            description = "The full path of the result (default: the original path).")
    private @Nullable String target;

    @Option(names = "--overwrite", description = "Replace an existing file or tree atomically, and delete it.")
    private boolean overwrite;

    @Override
    public List<String> pathOperands() {
        return target == null ? List.of(path) : List.of(path, target);
    }

    @Override
    protected void run(FilesClient client, FilePrinter printer) {
        new RestoreRun(client, printer, progress(), "replace it with --overwrite, or give a new path with --to")
                .run(
                        snapshot,
                        path,
                        target,
                        overwrite ? ExistingTarget.EXISTING_TARGET_REPLACE : ExistingTarget.EXISTING_TARGET_REFUSE);
    }
}
