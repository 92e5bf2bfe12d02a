package io.dbfs.services;

import io.dbfs.common.Errno;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.files.ListTransfersReply;
import io.dbfs.files.Transfer;
import java.util.ArrayList;
import java.util.List;

/** Collects the reply to {@code ListTransfers} within a user's memory budget. Not thread-safe. */
final class TransferPage implements AutoCloseable {
    /** With the longest paths, this many transfers take about 1 MiB. */
    static final int TRANSFERS_MAX = 200;

    /** The heap of a transfer beyond its serialized size. */
    private static final int TRANSFER_BYTES = 400;

    private static final HeapBudget.Use STEP = new HeapBudget.Use("list of transfers", 1 << 20, Errno.EAGAIN);

    private final HeapBudget.Account account;
    private final boolean isPaged;
    private final List<HeapBudget.Reservation> reserved = new ArrayList<>();
    private final ListTransfersReply.Builder reply = ListTransfersReply.newBuilder();
    private long bytes;

    /** @param isPaged whether the client continues an incomplete reply; otherwise it gets all transfers at once */
    TransferPage(HeapBudget.Account account, boolean isPaged) {
        this.account = account;
        this.isPaged = isPaged;
    }

    /** Adds a transfer, or returns false if it belongs to the next page. */
    boolean offer(Transfer transfer) {
        if (isPaged && reply.getTransfersCount() == TRANSFERS_MAX) {
            reply.setMore(true);
            return false;
        }
        bytes += TRANSFER_BYTES + transfer.getSerializedSize();
        if (bytes > (long) reserved.size() * STEP.bytes()) {
            reserved.add(account.reserve(STEP));
        }
        reply.addTransfers(transfer);
        return true;
    }

    ListTransfersReply reply() {
        return reply.build();
    }

    @Override
    public void close() {
        reserved.forEach(HeapBudget.Reservation::close);
    }
}
