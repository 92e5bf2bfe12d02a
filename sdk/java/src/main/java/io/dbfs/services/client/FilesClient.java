package io.dbfs.services.client;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.files.BeginTransferRequest;
import io.dbfs.files.DeleteRequest;
import io.dbfs.files.Destination;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FileVersion;
import io.dbfs.files.ListPart;
import io.dbfs.files.ListRequest;
import io.dbfs.files.ListTransfersReply;
import io.dbfs.files.ListTransfersRequest;
import io.dbfs.files.ListVersionsRequest;
import io.dbfs.files.MakeDirectoryRequest;
import io.dbfs.files.MakeLinkRequest;
import io.dbfs.files.RestoreProgress;
import io.dbfs.files.RestoreRequest;
import io.dbfs.files.SearchRequest;
import io.dbfs.files.StatRequest;
import io.dbfs.files.Transfer;
import io.dbfs.files.TransferRequest;
import io.dbfs.files.UpdateRequest;
import io.dbfs.files.WatchReply;
import io.dbfs.files.WatchRequest;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The file services for a Java program. Uploads and downloads resume at another gateway when one fails. Failures are
 * {@link StatusRuntimeException}s as files.proto describes them. Thread-safe; all methods block.
 */
public final class FilesClient implements AutoCloseable {
    /** Up to this size, resending a file costs less than a resumable transfer. */
    private static final long WHOLE_BYTES_MAX = 1 << 20;

    private final Gateways gateways;

    /**
     * Creates a client for a system that does not encrypt.
     *
     * @param addresses host:port of gateways, in order of preference
     * @param user the caller, as "uid:gid[,gid...]"
     * @param timeout how long to look for a gateway that answers
     */
    public FilesClient(List<String> addresses, String user, Duration timeout) {
        this(addresses, user, timeout, GatewayProtocol.DEFAULT_MESSAGE_BYTES);
    }

    /**
     * Creates a client with a custom message size for a system that does not encrypt.
     *
     * @param messageBytes file data in one message of an upload, 64 KiB to 4 MiB
     */
    public FilesClient(List<String> addresses, String user, Duration timeout, int messageBytes) {
        gateways = new Gateways(addresses, ClientAccess.of(user, TransportSecurity.off()), timeout, messageBytes);
    }

    /** Creates a client for a system with or without TLS. */
    public FilesClient(List<String> addresses, ClientAccess access, Duration timeout) {
        gateways = new Gateways(addresses, access, timeout, GatewayProtocol.DEFAULT_MESSAGE_BYTES);
    }

    /** Describes a file or directory; a symbolic link is followed if {@code follows}. */
    public FileInfo stat(ByteString path, boolean follows) {
        return stat(new FileLocation(path, 0), follows);
    }

    /** Describes the file at a location. */
    public FileInfo stat(FileLocation file, boolean follows) {
        StatRequest request = StatRequest.newBuilder()
                .setPath(file.path())
                .setParent(file.parent())
                .setNoFollow(!follows)
                .build();
        return gateways.call(stub -> stub.stat(request));
    }

    /** Passes the entries of a directory, or of everything below it, to {@code entries}. */
    public void list(ByteString path, boolean recursive, Consumer<FileInfo> entries) {
        list(ListRequest.newBuilder().setPath(path).setRecursive(recursive).build(), entries);
    }

    /**
     * Passes everything that a user owns below a directory to {@code entries}, in no particular order.
     *
     * @param uid the user; only root may name another user
     */
    public void listOwned(ByteString path, int uid, Consumer<FileInfo> entries) {
        list(ListRequest.newBuilder().setPath(path).setOwner(uid).build(), entries);
    }

    /**
     * Returns the next entries of a directory. A gateway before 0.3.0 returns all of them at once, without cursors.
     *
     * @param after the cursor of the last entry that the caller has processed, or 0
     * @see #listPage(FileLocation, long, long)
     */
    public ListPart listPage(FileLocation directory, long after) {
        return listPage(directory, after, 0);
    }

    /**
     * Returns the next entries of a directory without those that were added since the first page, so that the listing always ends.
     *
     * @param after the cursor of the last entry that the caller has processed, or 0
     * @param endCursor the end cursor of the previous page, or 0
     */
    public ListPart listPage(FileLocation directory, long after, long endCursor) {
        ListRequest request = ListRequest.newBuilder()
                .setPath(directory.path())
                .setParent(directory.parent())
                .setAfter(after)
                .setEndCursor(endCursor)
                .setSinglePart(true)
                .build();
        ListPart.Builder page = gateways.attempt(stub -> {
            ListPart.Builder parts = ListPart.newBuilder();
            stub.list(request).forEachRemaining(parts::mergeFrom);
            return parts;
        });
        if (after != 0 && page.getEntriesCount() > 0 && page.getEntries(0).getCursor() == 0) {
            throw Status.ABORTED
                    .withDescription("the listing cannot be continued on a gateway older than 0.3.0")
                    .asRuntimeException();
        }
        return page.build();
    }

    private void list(ListRequest request, Consumer<FileInfo> entries) {
        gateways.attempt(stub -> {
            Iterator<ListPart> parts = stub.list(request);
            // An unavailable gateway fails here: nothing has been passed on yet.
            boolean any = parts.hasNext();
            while (any) {
                parts.next().getEntriesList().forEach(entries);
                any = hasNext(parts);
            }
            return null;
        });
    }

    /** As {@link Iterator#hasNext}; a listing that was passed on in part is not repeated. */
    private static boolean hasNext(Iterator<?> parts) {
        try {
            return parts.hasNext();
        } catch (StatusRuntimeException e) {
            throw Attempts.isLost(e)
                    ? Status.ABORTED
                            .withDescription("the connection to the gateway was lost during the listing")
                            .asRuntimeException()
                    : e;
        }
    }

    /** Makes a directory, and missing ones above it; succeeds if there is one. */
    public FileInfo makeDirectory(ByteString path) {
        MakeDirectoryRequest request =
                MakeDirectoryRequest.newBuilder().setPath(path).build();
        return gateways.call(stub -> stub.makeDirectory(request));
    }

    /** Creates a directory with a mode; succeeds if there is one. A gateway before 0.3.0 uses the mode 0755. */
    public FileInfo makeDirectory(FileLocation directory, int mode) {
        MakeDirectoryRequest request = MakeDirectoryRequest.newBuilder()
                .setPath(directory.path())
                .setParent(directory.parent())
                .setMode(mode)
                .build();
        return gateways.call(stub -> stub.makeDirectory(request));
    }

    /** Creates a symbolic link. A gateway before 0.3.0 refuses it as UNIMPLEMENTED. */
    public FileInfo makeLink(Destination destination, ByteString target) {
        MakeLinkRequest request = MakeLinkRequest.newBuilder()
                .setDestination(destination)
                .setTarget(target)
                .build();
        return gateways.call(stub -> stub.makeLink(request));
    }

    /** Deletes a file, an empty directory or, with {@code recursive}, a tree; returns the number of names. */
    public long delete(ByteString path, boolean recursive) {
        DeleteRequest request =
                DeleteRequest.newBuilder().setPath(path).setRecursive(recursive).build();
        // A large tree takes long.
        return gateways.attempt(stub -> stub.delete(request)).getDeleted();
    }

    /**
     * Changes a file in place. An append or rename is sent once: if its reply is lost it fails as UNAVAILABLE, and may have been done.
     */
    public FileInfo update(UpdateRequest request) {
        if (request.hasAppend() || request.hasRename()) {
            gateways.findAnswering();
            return gateways.callOnce(stub -> stub.update(request));
        }
        return gateways.call(stub -> stub.update(request));
    }

    /**
     * Delivers file changes until {@code consumer} returns false. When the gateway is lost or stops, the watch resumes
     * at another one after the last reply, without gaps or duplicates. Until the first reply arrives, a request that
     * starts at the current time is restarted.
     *
     * @param consumer called by this thread; an exception ends the call
     * @throws StatusRuntimeException also if no gateway answers for the client's timeout; the last reply's cursor
     *     remains valid for a later call
     */
    public void watch(WatchRequest request, Predicate<WatchReply> consumer) {
        new Watcher(gateways, request, consumer).run();
    }

    /**
     * Delivers search results until {@code consumer} returns false, or there are no more.
     *
     * @param request its limit is that of one reply of the gateway
     * @param consumer called by this thread; an exception ends the search
     */
    public void search(SearchRequest request, Predicate<FileInfo> consumer) {
        new FileFinder(gateways, consumer).run(request);
    }

    /** The caller's transfers. */
    public List<Transfer> transfers() {
        List<Transfer> all = new ArrayList<>();
        transfers(all::add);
        return List.copyOf(all);
    }

    /** Passes the caller's transfers to {@code consumer} until it returns false. */
    public void transfers(Predicate<Transfer> consumer) {
        ListTransfersRequest.Builder request = ListTransfersRequest.newBuilder().setAfter("");
        ListTransfersReply page;
        do {
            page = gateways.call(stub -> stub.listTransfers(request.build()));
            for (Transfer transfer : page.getTransfersList()) {
                if (!consumer.test(transfer)) {
                    return;
                }
                request.setAfter(transfer.getId());
            }
        } while (page.getMore());
    }

    /** Deletes a transfer with the bytes it has. */
    public void cancelTransfer(String id) {
        TransferRequest request = TransferRequest.newBuilder().setId(id).build();
        gateways.call(stub -> stub.cancelTransfer(request));
    }

    /**
     * Uploads a file; returns when all of it is on the disks of two nodes and it has its name.
     *
     * @throws IOException if the source cannot be read
     */
    public FileInfo upload(UploadSource source, Destination destination, TransferProgress progress) throws IOException {
        // If the file must not exist, a retry would fail on the file that the first attempt created.
        if (destination.hasSize() && destination.getSize() <= WHOLE_BYTES_MAX && !destination.getNoReplace()) {
            return Uploader.sendWhole(gateways, source, destination, progress);
        }
        return new Uploader(gateways, source, beginTransfer(destination), gateways.address(), progress).run();
    }

    /**
     * Continues a transfer that an earlier program began, after reading the source from its start to verify the received bytes. A source
     * that cannot be opened at its start is not verified; {@link #resumeVerified} fails for it.
     *
     * @throws StatusRuntimeException EBUSY while the other program is still sending; EBADMSG if the verification fails, in which case
     *     the transfer remains incomplete
     */
    public FileInfo resume(UploadSource source, String transferId, TransferProgress progress) throws IOException {
        try (ResumedSource resumed = new ResumedSource(source)) {
            Uploader uploader = new Uploader(gateways, resumed, transfer(transferId), "", progress);
            uploader.verifyIfPossible(resumed);
            return uploader.run();
        }
    }

    /**
     * Continues a transfer as {@link #resume} does, if a digest proves that the bytes it has received are a prefix of the source.
     *
     * @return empty if they are not, or if the gateway is too old to compute the digest; the transfer then remains incomplete
     */
    public Optional<FileInfo> resumeVerified(UploadSource source, String transferId, TransferProgress progress)
            throws IOException {
        try (ResumedSource resumed = new ResumedSource(source)) {
            Uploader uploader = new Uploader(gateways, resumed, transfer(transferId), "", progress);
            return uploader.takeOverAndVerify(resumed) ? Optional.of(uploader.run()) : Optional.empty();
        }
    }

    /** Begins an upload whose parts {@link #sendPart} sends, also from another program. */
    public Transfer beginTransfer(Destination destination) {
        BeginTransferRequest request =
                BeginTransferRequest.newBuilder().setDestination(destination).build();
        return gateways.call(stub -> stub.beginTransfer(request));
    }

    /** Returns the progress of a transfer. */
    public Transfer transfer(String id) {
        TransferRequest request = TransferRequest.newBuilder().setId(id).build();
        return gateways.call(stub -> stub.transferStatus(request));
    }

    /**
     * Sends a part of a transfer; returns when it is on the disks of two nodes.
     *
     * @param offset of the part
     * @param last completes the file
     * @throws IOException if the transfer's offset is before or after this part; see {@link #transfer}
     */
    public void sendPart(String id, long offset, byte[] part, boolean last) throws IOException {
        UploadSource source = from -> {
            if (from < offset || from > offset + part.length) {
                throw new IOException("the transfer is at byte " + from + ", not at " + offset);
            }
            int skipped = (int) (from - offset);
            return new ByteArrayInputStream(part, skipped, part.length - skipped);
        };
        // This is usually the gateway that received the previous part.
        FileInfo _ = new Uploader(gateways, source, transfer(id), gateways.address(), copied -> {}, !last).run();
    }

    /**
     * Downloads a file from an offset on; returns its description.
     *
     * @throws IOException if the target cannot be written
     */
    public FileInfo download(ByteString path, long offset, OutputStream target, TransferProgress progress)
            throws IOException {
        return new Downloader(
                        gateways,
                        new FileLocation(path, 0),
                        new Downloader.Range(offset, Long.MAX_VALUE),
                        target,
                        progress)
                .run();
    }

    /**
     * Downloads the whole file at a location; returns its description.
     *
     * @throws IOException if the target cannot be written
     */
    public FileInfo download(FileLocation file, OutputStream target, TransferProgress progress) throws IOException {
        return new Downloader(gateways, file, new Downloader.Range(0, Long.MAX_VALUE), target, progress).run();
    }

    /**
     * Reads a part of a file, or what there is of it; returns the file's description, which is empty if there was nothing.
     *
     * @throws IOException if the target cannot be written
     */
    public FileInfo read(ByteString path, long offset, long length, OutputStream target) throws IOException {
        return new Downloader(
                        gateways, new FileLocation(path, 0), new Downloader.Range(offset, length), target, copied -> {})
                .run();
    }

    /**
     * Clones a file or tree out of a snapshot, as files.proto describes it. The request is not repeated if its gateway is lost, in which
     * case it may have been completed.
     *
     * @param progress is called several times per second; if it throws, the restore is cancelled
     * @return the totals
     */
    public RestoreProgress restore(RestoreRequest request, Consumer<RestoreProgress> progress) {
        gateways.findAnswering();
        Context.CancellableContext call = Context.current().withCancellation();
        Context previous = call.attach();
        try {
            return gateways.attemptOnce(stub -> {
                Iterator<RestoreProgress> messages = stub.restore(request);
                RestoreProgress last = RestoreProgress.getDefaultInstance();
                while (messages.hasNext()) {
                    last = messages.next();
                    progress.accept(last);
                }
                return last;
            });
        } finally {
            call.detachAndCancel(previous, null);
        }
    }

    /** Returns the distinct versions of a file in all snapshots and in the live filesystem, oldest first. */
    public List<FileVersion> versions(ByteString path) {
        ListVersionsRequest request =
                ListVersionsRequest.newBuilder().setPath(path).build();
        return gateways.attempt(stub -> {
            List<FileVersion> versions = new ArrayList<>();
            stub.listVersions(request).forEachRemaining(versions::add);
            return List.copyOf(versions);
        });
    }

    @Override
    public void close() {
        gateways.close();
    }
}
