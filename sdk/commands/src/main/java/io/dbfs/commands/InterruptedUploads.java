package io.dbfs.commands;

import io.dbfs.files.Destination;
import io.dbfs.files.FileInfo;
import io.dbfs.files.Transfer;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.client.TransferProgress;
import io.dbfs.services.client.UploadSource;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The transfers that {@code put --resume} may continue. Thread-safe. */
public record InterruptedUploads(FilesClient client, List<Transfer> transfers) {
    /**
     * Continues a transfer to the same destination if its bytes are a prefix of the source, and otherwise cancels it.
     *
     * @return empty if the file must be uploaded from the start
     */
    Optional<FileInfo> resume(UploadSource source, Destination destination, TransferProgress progress)
            throws IOException {
        for (Transfer transfer : transfers) {
            if (hasSameResult(transfer.getDestination(), destination)) {
                Optional<FileInfo> resumed = client.resumeVerified(source, transfer.getId(), progress);
                if (resumed.isPresent()) {
                    return resumed;
                }
                client.cancelTransfer(transfer.getId());
            }
        }
        return Optional.empty();
    }

    private static boolean hasSameResult(Destination begun, Destination wanted) {
        return begun.getPath().equals(wanted.getPath())
                && (begun.getParent() == 0 || wanted.getParent() == 0 || begun.getParent() == wanted.getParent())
                && begun.getSize() == wanted.getSize()
                && begun.getNoReplace() == wanted.getNoReplace()
                && (!begun.hasMode() || begun.getMode() == wanted.getMode())
                && begun.getMtimeNanos() == wanted.getMtimeNanos()
                && begun.getPreserved().equals(wanted.getPreserved());
    }
}
