package io.dbfs.admin.json;

import io.dbfs.files.Transfer;
import org.jspecify.annotations.Nullable;

/**
 * A resumable upload, as JSON. The component names are the format: they may be added, but not changed or removed.
 *
 * @param committedBytes the offset at which it resumes
 * @param size null if it was not announced
 * @param ahead requests queued before it at its gateway; null if it does not wait
 */
public record ListedTransfer(
        String id,
        String path,
        long uid,
        long committedBytes,
        @Nullable Long size,
        String begun,
        String expires,
        @Nullable Integer ahead) {

    public static ListedTransfer of(Transfer transfer) {
        return new ListedTransfer(
                transfer.getId(),
                JsonText.path(transfer.getDestination().getPath()),
                Integer.toUnsignedLong(transfer.getUid()),
                transfer.getCommittedBytes(),
                transfer.getDestination().hasSize() ? transfer.getDestination().getSize() : null,
                JsonText.time(transfer.getBegunNanos()),
                JsonText.time(transfer.getExpiresNanos()),
                transfer.hasWaiting() ? transfer.getWaiting().getAhead() : null);
    }
}
