package io.dbfs.services.client;

import io.dbfs.files.Destination;
import io.dbfs.files.FileInfo;
import io.dbfs.files.ResumeTransferRequest;
import io.dbfs.files.StatRequest;
import io.dbfs.files.Transfer;
import io.dbfs.files.TransferDigest;
import io.dbfs.files.TransferRequest;
import io.dbfs.files.UploadHeader;
import io.dbfs.rpc.Overload;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Uploads one transfer, and resumes at another gateway if one fails. Used by one thread. */
final class Uploader {
    private static final Logger LOG = LoggerFactory.getLogger(Uploader.class);
    /** The maximum number of attempts to resume a busy transfer, whose last call may just have ended. */
    private static final int BUSY_MAX = 5;

    private final Gateways gateways;
    private final UploadSource source;
    private final TransferProgress progress;
    private final boolean partial;
    private final Attempts attempts;
    private Transfer transfer;
    /** The gateway that serves the transfer, or empty if the transfer must be resumed. */
    private String at;
    /** A call of this upload has failed, and its gateway may not know. */
    private boolean own;

    /** A gateway has refused a call of this upload, and may still be storing the data that it had accepted. */
    private boolean refused;

    private int busy;

    /** @param at the gateway that has begun the transfer; empty if it is to be resumed */
    Uploader(Gateways gateways, UploadSource source, Transfer transfer, String at, TransferProgress progress) {
        this(gateways, source, transfer, at, progress, /* partial= */ false);
    }

    /** @param partial whether more follows in other calls */
    Uploader(
            Gateways gateways,
            UploadSource source,
            Transfer transfer,
            String at,
            TransferProgress progress,
            boolean partial) {
        this.partial = partial;
        this.gateways = gateways;
        this.source = source;
        this.transfer = transfer;
        this.at = at;
        this.progress = progress;
        this.attempts = new Attempts(gateways);
    }

    /** Sends a small file in one call, which is repeated as a whole when the gateway is lost. */
    static FileInfo sendWhole(
            Gateways gateways, UploadSource source, Destination destination, TransferProgress progress)
            throws IOException {
        UploadHeader header =
                UploadHeader.newBuilder().setDestination(destination).build();
        Attempts attempts = new Attempts(gateways);
        while (true) {
            String gateway = gateways.address();
            try {
                return UploadCall.send(
                        gateways.stub(gateway), gateways.messageBytes(), source, header, progress, () -> {});
            } catch (StatusRuntimeException e) {
                if (!Attempts.isLost(e)) {
                    throw e;
                }
                attempts.failed(gateway, e);
            }
        }
    }

    FileInfo run() throws IOException {
        boolean sent = false;
        while (true) {
            String gateway = gateways.address();
            try {
                if (!at.equals(gateway)) {
                    resume(gateway);
                }
                sent = true;
                UploadHeader header = UploadHeader.newBuilder()
                        .setTransferId(transfer.getId())
                        .setOffset(transfer.getCommittedBytes())
                        .setPartial(partial)
                        .build();
                return UploadCall.send(
                        gateways.stub(gateway),
                        gateways.messageBytes(),
                        source,
                        header,
                        progress,
                        () -> showPlace(gateway));
            } catch (StatusRuntimeException e) {
                if (sent && e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                    return completed(e);
                }
                prepareNext(gateway, e);
            }
        }
    }

    /** Takes the transfer over, so that its bytes no longer change, and returns whether they are a prefix of the source. */
    boolean takeOverAndVerify(ResumedSource resumed) throws IOException {
        while (true) {
            String gateway = gateways.address();
            try {
                resume(gateway);
                if (transfer.getCommittedBytes() == 0) {
                    return true;
                }
                // The call has no deadline, because the gateway reads all bytes of the transfer.
                TransferDigest stored = gateways.stream(gateway)
                        .digestTransfer(TransferRequest.newBuilder()
                                .setId(transfer.getId())
                                .build());
                return stored.getSize() == transfer.getCommittedBytes()
                        && stored.getSha256().equals(resumed.digest(stored.getSize()));
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                    // An old gateway still checks an announced digest before the file appears.
                    return !transfer.getDestination().getSha256().isEmpty();
                }
                prepareNext(gateway, e);
            }
        }
    }

    /** Fails with EBADMSG if the verification does. A program that has kept only the remaining bytes continues without it. */
    void verifyIfPossible(ResumedSource resumed) throws IOException {
        try {
            if (!takeOverAndVerify(resumed)) {
                throw unverified(transfer.getId());
            }
        } catch (IOException e) {
            if (!resumed.lacksStart()) {
                throw e;
            }
            LOG.warn(
                    "transfer {} is not verified, because its source cannot be opened at the start",
                    transfer.getId(),
                    e);
        }
    }

    private static StatusRuntimeException unverified(String transferId) {
        Metadata trailers = new Metadata();
        trailers.put(Overload.REASON, "EBADMSG");
        return Status.DATA_LOSS
                .withDescription("the source differs from the data of transfer " + transferId
                        + ", or the gateway is too old to verify it; cancel the transfer and upload the file again")
                .asRuntimeException(trailers);
    }

    private void resume(String gateway) {
        ResumeTransferRequest request = ResumeTransferRequest.newBuilder()
                .setId(transfer.getId())
                .setOwn(own)
                .build();
        Transfer now = gateways.callAt(gateway, stub -> stub.resumeTransfer(request));
        if (now.getCommittedBytes() > transfer.getCommittedBytes()) {
            attempts.progressed();
        }
        transfer = now;
        at = gateway;
        own = false;
        refused = false;
    }

    private void prepareNext(String gateway, StatusRuntimeException failure) {
        if (Overload.retryMillis(failure).isPresent()) {
            refused |= at.equals(gateway);
            busy = 0;
            // The transfer stays at this gateway if there is no other.
            attempts.failed(gateway, failure);
            return;
        }
        String reason = Attempts.reason(failure);
        if (reason.equals("EBUSY") && ++busy < BUSY_MAX) {
            gateways.pause(Gateways.PAUSE_MILLIS);
            return;
        }
        if (reason.equals("EBUSY") && refused) {
            refused = false;
            busy = 0;
            at = "";
            own = true;
            return;
        }
        boolean lost = Attempts.isLost(failure);
        // ESTALE: another client has taken it over, and keeps it, or the gateway was restarted. ESPIPE: bytes arrived
        // that had no reply.
        if (!lost && !reason.equals("ESTALE") && !reason.equals("ESPIPE")) {
            throw failure;
        }
        at = "";
        own = lost;
        if (lost) {
            attempts.failed(gateway, failure);
        } else {
            attempts.repeated(failure);
        }
    }

    /** Reports the queue position while the gateway accepts no data. */
    private void showPlace(String gateway) {
        TransferRequest request =
                TransferRequest.newBuilder().setId(transfer.getId()).build();
        try {
            Transfer now = gateways.callAt(gateway, stub -> stub.transferStatus(request));
            if (now.hasWaiting()) {
                progress.waiting(now.getWaiting().getAhead());
            }
        } catch (StatusRuntimeException e) {
            // If the gateway has failed, the upload call reports that itself.
            LOG.debug("place of transfer {}: {}", transfer.getId(), e.getMessage());
        }
    }

    /** The file, if a gateway completed the transfer and only its reply was lost. */
    private FileInfo completed(StatusRuntimeException failure) {
        StatRequest request = StatRequest.newBuilder()
                .setPath(transfer.getDestination().getPath())
                .setParent(transfer.getDestination().getParent())
                .build();
        FileInfo found = gateways.call(stub -> stub.stat(request));
        if (found.getInode() != transfer.getInode()) {
            throw Status.ABORTED
                    .withDescription("the transfer was cancelled, or its file replaced by another")
                    .withCause(failure)
                    .asRuntimeException();
        }
        return found;
    }
}
