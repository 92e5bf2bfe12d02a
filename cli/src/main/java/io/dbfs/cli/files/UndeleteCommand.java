package io.dbfs.cli.files;

import io.dbfs.cli.base.PathOperands;
import io.dbfs.files.ExistingTarget;
import io.dbfs.services.client.FilesClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs undelete}. */
@Command(
        name = "undelete",
        description = {
            "Brings back a deleted file or tree from the newest snapshot that has it.",
            "Deleted parent directories are restored too. If PATH is a directory that still exists, the entries that were deleted from it"
                    + " are added, from the newest snapshot that has any. Nothing is overwritten."
        },
        footer = {"dbfs undelete /reports/q4.csv", "dbfs undelete /projects/app --from @14:02"})
final class UndeleteCommand extends FilesCommand implements PathOperands.Source {
    @Parameters(paramLabel = "PATH", description = "The path that the file or directory had.")
    private String path;

    @Option(
            names = "--to",
            paramLabel = "PATH",
            description = "The full path of the result, which must not exist (default: the original path).")
    private @Nullable String target;

    @Option(
            names = "--from",
            paramLabel = "NAME",
            description = "Use only this snapshot, or the last one up to a time such as @14:02.")
    private @Nullable String snapshot;

    @Override
    public List<String> pathOperands() {
        return target == null ? List.of(path) : List.of(path, target);
    }

    @Override
    protected void run(FilesClient client, FilePrinter printer) {
        new RestoreRun(
                        client,
                        printer,
                        progress(),
                        "give a new path with --to, or go back to an earlier version with `dbfs snapshot restore --overwrite`")
                .run(
                        snapshot,
                        path,
                        target,
                        target == null
                                ? ExistingTarget.EXISTING_TARGET_COMPLETE
                                : ExistingTarget.EXISTING_TARGET_REFUSE);
    }
}
