package io.dbfs.services;

import com.google.protobuf.MessageLite;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.concurrent.FairShares;
import io.dbfs.files.BeginTransferRequest;
import io.dbfs.files.CancelTransferReply;
import io.dbfs.files.DeleteReply;
import io.dbfs.files.DeleteRequest;
import io.dbfs.files.DownloadMessage;
import io.dbfs.files.DownloadRequest;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FileVersion;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.ListPart;
import io.dbfs.files.ListRequest;
import io.dbfs.files.ListTransfersReply;
import io.dbfs.files.ListTransfersRequest;
import io.dbfs.files.ListVersionsRequest;
import io.dbfs.files.MakeDirectoryRequest;
import io.dbfs.files.MakeLinkRequest;
import io.dbfs.files.QueuePlace;
import io.dbfs.files.RestoreProgress;
import io.dbfs.files.RestoreRequest;
import io.dbfs.files.ResumeTransferRequest;
import io.dbfs.files.SearchReply;
import io.dbfs.files.SearchRequest;
import io.dbfs.files.StatRequest;
import io.dbfs.files.Transfer;
import io.dbfs.files.TransferDigest;
import io.dbfs.files.TransferRequest;
import io.dbfs.files.UpdateRequest;
import io.dbfs.files.UploadMessage;
import io.dbfs.files.WatchReply;
import io.dbfs.files.WatchRequest;
import io.dbfs.services.file.Cancellation;
import io.dbfs.services.file.CopiedAttributes;
import io.dbfs.services.file.Download;
import io.dbfs.services.file.FileEntry;
import io.dbfs.services.file.FilePages;
import io.dbfs.services.file.FileStore;
import io.dbfs.services.file.Listing;
import io.dbfs.services.file.Messages;
import io.dbfs.services.file.OwnedFiles;
import io.dbfs.services.file.RequestFields;
import io.dbfs.services.file.StreamAccess;
import io.dbfs.services.file.TransferState;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.FinalLink;
import io.dbfs.services.path.ServiceUser;
import io.dbfs.services.watch.WatchCall;
import io.dbfs.services.watch.WatchTarget;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Serves files over gRPC. Methods block, on the threads of the server's executor. */
final class FilesService extends FilesGrpc.FilesImplBase {
    /** Calls that can occupy a thread for minutes: half of the gateway's threads. */
    private static final int LONG_CALLS_MAX = 32;

    /** A page of entries with long names. A client that does not read keeps it in memory. */
    private static final HeapBudget.Use LISTING = new HeapBudget.Use("listing", 1 << 20, Errno.EAGAIN);

    /** A page of entries for each of the deepest levels. */
    private static final HeapBudget.Use TREE_LISTING = new HeapBudget.Use("recursive listing", 4 << 20, Errno.EAGAIN);

    /** As a recursive listing. */
    private static final HeapBudget.Use TREE_DELETION = new HeapBudget.Use("recursive deletion", 4 << 20, Errno.EAGAIN);

    /** Two traversals, and a buffer for each thread that copies. */
    private static final HeapBudget.Use RESTORE = new HeapBudget.Use("restore", 8 << 20, Errno.EAGAIN);

    /** The reply, and the directories above its files. */
    private static final HeapBudget.Use SEARCH = new HeapBudget.Use("search", 3 << 20, Errno.EAGAIN);

    private final FairShares<Integer> longCalls =
            new FairShares<>("recursive deletions, restores and digests", LONG_CALLS_MAX);
    private final Supplier<Backend> backend;
    private final int messageBytes;
    private final Executor threads;
    private final RequestQueue queue;
    private final HeapBudget budget;
    private final LongSupplier wallNanos;

    /**
     * @param backend connects at the first call, and may fail
     * @param messageBytes of file data in one message of a download
     * @param threads run uploads, downloads and listings
     * @param queue of uploads and downloads
     * @param budget memory for listings, searches, deletions and watches
     * @param wallNanos nanoseconds since the epoch
     */
    FilesService(
            Supplier<Backend> backend,
            int messageBytes,
            Executor threads,
            RequestQueue queue,
            HeapBudget budget,
            LongSupplier wallNanos) {
        this.backend = backend;
        this.messageBytes = messageBytes;
        this.threads = threads;
        this.queue = queue;
        this.budget = budget;
        this.wallNanos = wallNanos;
    }

    @Override
    public void stat(StatRequest request, StreamObserver<FileInfo> client) {
        reply(
                client,
                () -> Messages.of(files().stat(
                                user(),
                                FilePath.parse(request.getPath(), request.getParent()),
                                request.getNoFollow() ? FinalLink.NO_FOLLOW : FinalLink.FOLLOW)));
    }

    @Override
    public void list(ListRequest request, StreamObserver<ListPart> client) {
        try {
            ServiceUser user = user();
            FilePath path = FilePath.parse(request.getPath(), request.getParent());
            Consumer<StreamAccess> recheck = AccessChecks.repeatOnceOpened();
            stream(client, () -> openListing(user, path, request, recheck)).admit();
        } catch (RuntimeException e) {
            client.onError(Failures.of(e));
        }
    }

    private ListingSource openListing(
            ServiceUser user, FilePath path, ListRequest request, Consumer<StreamAccess> recheck) {
        HeapBudget.Reservation memory = budget.account(user.uid())
                .reserve(request.getRecursive() || request.hasOwner() ? TREE_LISTING : LISTING);
        try {
            FilePages listing = listing(user, path, request);
            recheck.accept(files().streamAccess(user, path, listing.top()));
            return new ListingSource(listing, request.getSinglePart(), memory);
        } catch (RuntimeException e) {
            memory.close();
            throw e;
        }
    }

    private static void requireCursor(ListRequest request, String field, long cursor) {
        if (cursor < 0 || (cursor > 0 && (request.getRecursive() || request.hasOwner()))) {
            throw new FsException(
                    Errno.EINVAL,
                    field + ": " + Long.toUnsignedString(cursor)
                            + " (expected: a cursor, without recursive and owner)");
        }
    }

    private FilePages listing(ServiceUser user, FilePath path, ListRequest request) {
        requireCursor(request, "after", request.getAfter());
        requireCursor(request, "end_cursor", request.getEndCursor());
        return request.hasOwner()
                ? OwnedFiles.below(files(), user, path, request.getOwner())
                : new Listing(files(), user, path, request.getRecursive(), request.getAfter(), request.getEndCursor());
    }

    @Override
    public StreamObserver<UploadMessage> upload(StreamObserver<FileInfo> client) {
        return new UploadStream(backend, queue, (ServerCallStreamObserver<FileInfo>) client, threadsOfCall());
    }

    @Override
    public void download(DownloadRequest request, StreamObserver<DownloadMessage> client) {
        try {
            RequestFields.check(request);
            ServiceUser user = user();
            FilePath path = FilePath.parse(request.getPath(), request.getParent());
            Consumer<StreamAccess> recheck = AccessChecks.repeatOnceOpened();
            ReplyStream<DownloadMessage> stream = stream(client, () -> {
                Download file = files().download(user, path);
                recheck.accept(files().streamAccess(user, path, file.inode()));
                return new DownloadSource(file, request, messageBytes);
            });
            Admission.Place place =
                    queue.admission().enter(user.uid(), wallNanos.getAsLong(), () -> queue.serve(stream));
            stream.atEnd(() -> {
                queue.served().remove(stream);
                place.close();
            });
            queue.reportPosition(place, ahead -> stream.announce(waiting(ahead)));
        } catch (RuntimeException e) {
            client.onError(Failures.of(e));
        }
    }

    @Override
    public void watch(WatchRequest request, StreamObserver<WatchReply> client) {
        try {
            ServiceUser user = user();
            FilePath path = FilePath.parse(request.getPath());
            WatchTarget target = new WatchTarget(
                    backend.get().fileSystem(),
                    user,
                    path,
                    () -> files().visiblePaths(user, path).top());
            AccessChecks.repeat(() -> files().visiblePaths(user, path));
            new WatchCall(
                            backend.get().changeLogs(),
                            target,
                            budget.account(user.uid()),
                            (ServerCallStreamObserver<WatchReply>) client,
                            threads,
                            Failures::of)
                    .start(request);
        } catch (RuntimeException e) {
            client.onError(Failures.of(e));
        }
    }

    @Override
    public void search(SearchRequest request, StreamObserver<SearchReply> client) {
        reply(client, () -> reserving(SEARCH, () -> backend.get().search().find(user(), request)));
    }

    private static DownloadMessage waiting(int ahead) {
        return DownloadMessage.newBuilder()
                .setWaiting(QueuePlace.newBuilder().setAhead(ahead))
                .build();
    }

    private <A extends MessageLite> ReplyStream<A> stream(
            StreamObserver<A> client, Supplier<ReplyStream.Source<A>> source) {
        ReplyStream<A> stream = new ReplyStream<>(source, (ServerCallStreamObserver<A>) client, threadsOfCall());
        stream.prepare();
        return stream;
    }

    @Override
    public void makeDirectory(MakeDirectoryRequest request, StreamObserver<FileInfo> client) {
        reply(
                client,
                () -> Messages.of(backend.get()
                        .uploads()
                        .makeDirectory(
                                user(),
                                FilePath.parse(request.getPath(), request.getParent()),
                                request.hasMode()
                                        ? OptionalInt.of(Messages.mode(request.getMode()))
                                        : OptionalInt.empty())));
    }

    @Override
    public void makeLink(MakeLinkRequest request, StreamObserver<FileInfo> client) {
        reply(
                client,
                () -> Messages.of(backend.get()
                        .uploads()
                        .makeLink(user(), Messages.of(request.getDestination()), request.getTarget())));
    }

    @Override
    public void delete(DeleteRequest request, StreamObserver<DeleteReply> client) {
        Supplier<DeleteReply> deletion = () -> DeleteReply.newBuilder()
                .setDeleted(backend.get()
                        .removal()
                        .delete(
                                user(),
                                FilePath.parse(request.getPath()),
                                request.getRecursive(),
                                Context.current()::isCancelled))
                .build();
        reply(client, request.getRecursive() ? () -> longCall(() -> reserving(TREE_DELETION, deletion)) : deletion);
    }

    @Override
    public void update(UpdateRequest request, StreamObserver<FileInfo> client) {
        reply(
                client,
                () -> Messages.of(update(user(), FilePath.parse(request.getPath(), request.getParent()), request)));
    }

    private FileEntry update(ServiceUser user, FilePath path, UpdateRequest request) {
        RequestFields.check(request);
        if (!request.hasPreserved()) {
            return change(user, path, request);
        }
        if (request.hasRename()) {
            throw new FsException(Errno.EINVAL, "preserved cannot be combined with rename");
        }
        CopiedAttributes source = Messages.of(request.getPreserved());
        change(user, path, request);
        return files().preserve(user, path, source);
    }

    private FileEntry change(ServiceUser user, FilePath path, UpdateRequest request) {
        return switch (request.getChangeCase()) {
            case WRITE ->
                files().write(
                                user,
                                path,
                                request.getWrite().getOffset(),
                                request.getWrite().getData());
            case APPEND -> files().append(user, path, request.getAppend());
            case TRUNCATE -> files().truncate(user, path, request.getTruncate());
            case RENAME -> files().rename(user, path, FilePath.parse(request.getRename()));
            case MTIME_NANOS -> files().setMtime(user, path, request.getMtimeNanos());
            case MODE -> files().setMode(user, path, request.getMode());
            case TAGS -> files().setTags(user, path, request.getTags().getTagsMap());
            case CHANGE_NOT_SET -> throw new FsException(Errno.EINVAL, "an update without a change");
        };
    }

    @Override
    public void restore(RestoreRequest request, StreamObserver<RestoreProgress> client) {
        reply(
                client,
                () -> longCall(() -> reserving(
                        RESTORE,
                        () -> new RestoreCall(backend.get(), (ServerCallStreamObserver<RestoreProgress>) client)
                                .run(user(), request))));
    }

    @Override
    public void listVersions(ListVersionsRequest request, StreamObserver<FileVersion> client) {
        try {
            FileVersions versions = new FileVersions(backend.get().fileSystem(), files().paths());
            longCall(() -> reserving(LISTING, () -> versions.list(user(), FilePath.parse(request.getPath()))))
                    .forEach(client::onNext);
            client.onCompleted();
        } catch (RuntimeException e) {
            client.onError(Failures.of(e));
        }
    }

    @Override
    public void beginTransfer(BeginTransferRequest request, StreamObserver<Transfer> client) {
        reply(
                client,
                () -> Messages.of(backend.get().transfers().begin(user(), Messages.of(request.getDestination()))));
    }

    @Override
    public void resumeTransfer(ResumeTransferRequest request, StreamObserver<Transfer> client) {
        reply(client, () -> describe(backend.get().transfers().resume(user(), request.getId(), request.getOwn())));
    }

    @Override
    public void transferStatus(TransferRequest request, StreamObserver<Transfer> client) {
        reply(client, () -> describe(backend.get().transfers().find(user(), request.getId())));
    }

    @Override
    public void digestTransfer(TransferRequest request, StreamObserver<TransferDigest> client) {
        reply(client, () -> longCall(() -> backend.get().transfers().digest(user(), request.getId())));
    }

    private <A> A longCall(Supplier<A> work) {
        int uid = user().uid();
        longCalls.acquire(uid);
        try {
            return work.get();
        } finally {
            longCalls.release(uid);
        }
    }

    private <A> A reserving(HeapBudget.Use use, Supplier<A> work) {
        HeapBudget.Reservation memory = budget.account(user().uid()).reserve(use);
        try {
            return work.get();
        } finally {
            memory.close();
        }
    }

    private Transfer describe(TransferState transfer) {
        Transfer.Builder described = Messages.of(transfer).toBuilder();
        queue.ahead(transfer.id())
                .ifPresent(ahead -> described.setWaiting(QueuePlace.newBuilder().setAhead(ahead)));
        return described.build();
    }

    @Override
    public void listTransfers(ListTransfersRequest request, StreamObserver<ListTransfersReply> client) {
        reply(client, () -> {
            try (TransferPage page = new TransferPage(budget.account(user().uid()), request.hasAfter())) {
                backend.get().transfers().list(user(), request.getAfter(), transfer -> page.offer(describe(transfer)));
                return page.reply();
            }
        });
    }

    @Override
    public void cancelTransfer(TransferRequest request, StreamObserver<CancelTransferReply> client) {
        reply(client, () -> {
            backend.get().transfers().cancel(user(), request.getId());
            return CancelTransferReply.getDefaultInstance();
        });
    }

    /** Returns an executor whose tasks notice the {@link Cancellation} of the current call. */
    private Executor threadsOfCall() {
        return Context.current().fixedContextExecutor(threads);
    }

    private FileStore files() {
        return backend.get().files();
    }

    private static ServiceUser user() {
        return CallerIdentity.current();
    }

    private static <A> void reply(StreamObserver<A> client, Supplier<A> answer) {
        try {
            // The call may have waited for a thread.
            Cancellation.check();
            A reply = answer.get();
            client.onNext(reply);
            client.onCompleted();
        } catch (RuntimeException e) {
            client.onError(Failures.of(e));
        }
    }
}
