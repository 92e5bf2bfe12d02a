package io.dbfs.services;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.UploadHeader;
import io.dbfs.files.UploadMessage;
import io.dbfs.rpc.AliasingMarshaller;
import io.dbfs.services.file.FileEntry;
import io.dbfs.services.file.Messages;
import io.dbfs.services.file.RequestFields;
import io.dbfs.services.file.Upload;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.ServiceUser;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles one upload call. The next message is only requested after the previous one has been written, which limits the
 * client to the speed of the disks and buffers one message per upload.
 */
final class UploadStream implements StreamObserver<UploadMessage>, SlowClients.Served {
    static final MethodDescriptor<UploadMessage, FileInfo> METHOD = FilesGrpc.getUploadMethod().toBuilder()
            .setRequestMarshaller(new AliasingMarshaller<>(
                    FilesGrpc.getUploadMethod().getRequestMarshaller(), UploadMessage.parser()))
            .build();

    private final Supplier<Backend> backend;
    private final RequestQueue queue;
    private final ServerCallStreamObserver<FileInfo> client;
    private final Executor threads;
    private final Runnable headers;
    private Admission.@Nullable Place place;
    private @Nullable Upload upload;
    private UploadHeader header = UploadHeader.getDefaultInstance();
    /** The client has sent everything. */
    private boolean isSent;

    private boolean ended;
    private volatile long movedBytes;

    /** Null until the upload has begun. */
    private volatile @Nullable FilePath target;

    /** @param threads begin the upload when its turn has come */
    UploadStream(
            Supplier<Backend> backend,
            RequestQueue queue,
            ServerCallStreamObserver<FileInfo> client,
            Executor threads) {
        this.backend = backend;
        this.queue = queue;
        this.client = client;
        this.threads = threads;
        this.headers = EarlyHeaders.ofCurrentCall();
        client.disableAutoRequest();
        client.setOnCancelHandler(this::close);
        client.request(1);
    }

    @Override
    public synchronized void onNext(UploadMessage message) {
        if (ended) {
            return;
        }
        try {
            switch (message.getContentCase()) {
                case HEADER -> enter(message.getHeader());
                case DATA -> {
                    requireSize(message.getData().size());
                    begun().write(message.getData());
                    movedBytes += message.getData().size();
                    client.request(1);
                }
                case CONTENT_NOT_SET -> throw new FsException(Errno.EINVAL, "a message without header and data");
            }
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    /**
     * Queues the upload. The response headers signal its admission; data that is sent earlier only fills the flow
     * control window.
     */
    private void enter(UploadHeader first) {
        if (place != null) {
            throw new FsException(Errno.EINVAL, "a second header");
        }
        if (first.getPartial() && first.getTransferId().isEmpty()) {
            throw new FsException(Errno.EINVAL, "partial without transfer_id");
        }
        RequestFields.check(first);
        header = first;
        ServiceUser user = CallerIdentity.current();
        Backend connected = backend.get();
        AccessChecks.repeat(() ->
                Optional.ofNullable(target).ifPresent(path -> connected.files().requireWritable(user, path)));
        long since = first.getTransferId().isEmpty()
                ? connected.wallNanos().getAsLong()
                : connected.transfers().find(user, first.getTransferId()).begunNanos();
        place = queue.admission().enter(user.uid(), since, () -> threads.execute(() -> begin(connected, user)));
        queue.enter(first.getTransferId(), place);
    }

    private synchronized void begin(Backend connected, ServiceUser user) {
        if (ended) {
            return;
        }
        try {
            upload = header.getTransferId().isEmpty()
                    ? connected.uploads().begin(user, Messages.of(header.getDestination()))
                    : connected.transfers().open(user, header.getTransferId(), header.getOffset());
        } catch (RuntimeException e) {
            fail(e);
            return;
        }
        target = upload.destination().path();
        queue.served().add(this);
        if (isSent) {
            finish();
        } else {
            headers.run();
            client.request(1);
        }
    }

    private static void requireSize(int bytes) {
        if (bytes > GatewayConfig.MESSAGE_BYTES_MAX) {
            throw new FsException(
                    Errno.EINVAL,
                    "a message with " + bytes + " bytes (expected: <= " + GatewayConfig.MESSAGE_BYTES_MAX + ")");
        }
    }

    private Upload begun() {
        if (upload == null) {
            throw new FsException(Errno.EINVAL, "data before the header");
        }
        return upload;
    }

    @Override
    public synchronized void onCompleted() {
        if (ended) {
            return;
        }
        if (place != null && upload == null) {
            // This is an empty file whose upload has not been admitted yet.
            isSent = true;
            return;
        }
        finish();
    }

    private void finish() {
        try {
            FileInfo info = header.getPartial() ? keep(begun()) : complete(begun());
            close();
            client.onNext(info);
            client.onCompleted();
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    private static FileInfo keep(Upload part) {
        part.sync();
        return FileInfo.newBuilder().setSize(part.sizeBytes()).build();
    }

    private FileInfo complete(Upload whole) {
        return Messages.of(new FileEntry(whole.destination().path(), whole.complete(), ByteString.EMPTY, Map.of()));
    }

    /** The client has gone: what it sent stays if it belongs to a transfer. */
    @Override
    public void onError(Throwable gone) {
        close();
    }

    private void fail(RuntimeException failure) {
        close();
        client.onError(Failures.of(failure));
    }

    @Override
    public long movedBytes() {
        return movedBytes;
    }

    @Override
    public void fail(FsException reason) {
        threads.execute(() -> {
            synchronized (this) {
                if (!ended) {
                    fail((RuntimeException) reason);
                }
            }
        });
    }

    private synchronized void close() {
        ended = true;
        queue.served().remove(this);
        if (place != null) {
            queue.leave(header.getTransferId(), place);
            place.close();
        }
        Upload last = upload;
        upload = null;
        if (last != null) {
            last.close();
        }
    }
}
