package io.dbfs.cli.files;

import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.NameOutput;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.text.Quoting;
import io.dbfs.files.Transfer;
import io.dbfs.services.client.FilesClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code dbfs transfers}. */
@Command(
        name = "transfers",
        description = {
            "Lists or cancels running and interrupted uploads.",
            "Users see their own uploads, and root sees those of all users. To continue an interrupted"
                    + " upload, use `dbfs put --resume`."
        },
        footer = "dbfs transfers")
final class TransfersCommand extends FilesCommand {
    @Option(names = "--cancel", paramLabel = "ID", description = "Cancel this upload and delete its partial data.")
    private @Nullable String cancelled;

    @Override
    protected void run(FilesClient client, FilePrinter printer) {
        if (cancelled != null) {
            if (client.transfers().stream().map(Transfer::getId).noneMatch(cancelled::equals)) {
                printer.err()
                        .println("dbfs: " + Quoting.name(cancelled)
                                + " is not among your uploads (see: dbfs transfers)");
            }
            client.cancelTransfer(cancelled);
            return;
        }
        List<Transfer> transfers = client.transfers();
        AlignedTable table = new AlignedTable("ID", "UID", "STORED", "SIZE", "BEGUN", "EXPIRES", "AHEAD", "PATH");
        for (Transfer transfer : transfers) {
            table.row(
                    transfer.getId(),
                    Integer.toUnsignedString(transfer.getUid()),
                    Quantities.describeBytes(transfer.getCommittedBytes()),
                    transfer.getDestination().hasSize()
                            ? Quantities.describeBytes(transfer.getDestination().getSize())
                            : "-",
                    FileText.time(transfer.getBegunNanos()),
                    FileText.time(transfer.getExpiresNanos()),
                    transfer.hasWaiting() ? String.valueOf(transfer.getWaiting().getAhead()) : "-",
                    NameOutput.shown(transfer.getDestination().getPath()));
            printer.transfer(transfer);
        }
        if (!transfers.isEmpty()) {
            printer.text(table);
        }
    }
}
