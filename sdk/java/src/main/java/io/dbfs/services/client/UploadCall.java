package io.dbfs.services.client;

import com.google.protobuf.UnsafeByteOperations;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.UploadHeader;
import io.dbfs.files.UploadMessage;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One upload call, which waits for admission and then sends data under the gateway's flow control. */
final class UploadCall implements ClientResponseObserver<UploadMessage, FileInfo> {
    private static final long WAIT_MILLIS = 1000;

    private final Runnable blocked;
    private @Nullable ClientCallStreamObserver<UploadMessage> requests;
    private @Nullable FileInfo info;
    private @Nullable Throwable failure;
    /** Whether the gateway has admitted the call. It would have to buffer any bytes sent earlier. */
    private boolean admitted;

    private boolean ended;

    /**
     * Sends the source from the header's offset on; returns when the gateway has replied.
     *
     * @param messageBytes file data in one message
     * @param progress receives the offset of what follows
     * @param blocked called every second while the upload waits for its turn, or the gateway takes nothing
     * @throws IOException if the source fails
     */
    static FileInfo send(
            FilesGrpc.FilesStub gateway,
            int messageBytes,
            UploadSource source,
            UploadHeader header,
            TransferProgress progress,
            Runnable blocked)
            throws IOException {
        UploadCall call = new UploadCall(blocked);
        // The next message is read while the last one is on its way.
        gateway.withOnReadyThreshold(messageBytes)
                .withInterceptors(new HeadersListener(call::admit))
                .upload(call);
        try (InputStream in = source.open(header.getOffset())) {
            call.send(UploadMessage.newBuilder().setHeader(header).build());
            long sent = header.getOffset();
            // Nothing is read while it waits for its turn.
            byte[] bytes = call.awaitReady() ? read(in, messageBytes) : new byte[0];
            while (bytes.length > 0 && call.awaitReady()) {
                call.send(UploadMessage.newBuilder()
                        .setData(UnsafeByteOperations.unsafeWrap(bytes))
                        .build());
                sent += bytes.length;
                progress.copied(sent);
                bytes = read(in, messageBytes);
            }
        } catch (IOException e) {
            call.cancel(e);
            throw e;
        }
        return call.await();
    }

    private UploadCall(Runnable blocked) {
        this.blocked = blocked;
    }

    /** As {@link InputStream#readNBytes(int)}, which reads and copies pieces of 8 KiB. */
    private static byte[] read(InputStream in, int bytesMax) throws IOException {
        byte[] bytes = new byte[bytesMax];
        int read = in.readNBytes(bytes, 0, bytesMax);
        return read == bytesMax ? bytes : Arrays.copyOf(bytes, read);
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<UploadMessage> started) {
        requests = started;
        started.setOnReadyHandler(this::wake);
    }

    private synchronized void admit() {
        admitted = true;
        notifyAll();
    }

    private synchronized void wake() {
        notifyAll();
    }

    private ClientCallStreamObserver<UploadMessage> requests() {
        if (requests == null) {
            throw new IllegalStateException("the call has not started");
        }
        return requests;
    }

    void send(UploadMessage message) {
        requests().onNext(message);
    }

    void cancel(Throwable cause) {
        requests().cancel("the source failed", cause);
    }

    /** Returns false if the call has ended. */
    boolean awaitReady() {
        while (!waited(() -> ended || (admitted && requests().isReady()))) {
            blocked.run();
        }
        return !hasEnded();
    }

    private synchronized boolean hasEnded() {
        return ended;
    }

    FileInfo await() {
        if (!hasEnded()) {
            requests().onCompleted();
        }
        while (!waited(() -> ended)) {
            blocked.run();
        }
        synchronized (this) {
            if (failure == null && info != null) {
                return info;
            }
        }
        throw failure instanceof StatusRuntimeException status
                ? status
                : Status.fromThrowable(failure).asRuntimeException();
    }

    /** Waits for a condition: up to a second, or until something has changed. */
    @SuppressWarnings("WaitNotInLoop") // Callers wait in a loop.
    private synchronized boolean waited(BooleanSupplier condition) {
        try {
            if (!condition.getAsBoolean()) {
                wait(WAIT_MILLIS);
            }
            return condition.getAsBoolean();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            requests().cancel("interrupted", e);
            throw Status.CANCELLED.withDescription("interrupted").asRuntimeException();
        }
    }

    @Override
    public synchronized void onNext(FileInfo reply) {
        info = reply;
    }

    @Override
    public synchronized void onError(Throwable cause) {
        failure = cause;
        ended = true;
        notifyAll();
    }

    @Override
    public synchronized void onCompleted() {
        ended = true;
        notifyAll();
    }
}
