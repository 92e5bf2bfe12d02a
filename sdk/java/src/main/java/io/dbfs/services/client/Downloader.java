package io.dbfs.services.client;

import io.dbfs.files.DownloadMessage;
import io.dbfs.files.DownloadRequest;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FilesGrpc;
import io.dbfs.rpc.AliasingMarshaller;
import io.grpc.Context;
import io.grpc.Context.CancellableContext;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Downloads one file, and resumes at another gateway if one fails. Used by one thread. */
final class Downloader {
    private static final MethodDescriptor<DownloadRequest, DownloadMessage> DOWNLOAD =
            FilesGrpc.getDownloadMethod().toBuilder()
                    .setResponseMarshaller(new AliasingMarshaller<>(
                            FilesGrpc.getDownloadMethod().getResponseMarshaller(), DownloadMessage.parser()))
                    .build();
    /** Small enough for the CPU's cache, and for the direct buffer that the JDK keeps for a thread's writes to files. */
    private static final int WRITE_BYTES = 128 << 10;

    private static final long SNAPSHOT_MARKER = 1L << 52;
    private static final long SNAPSHOT_MARKER_OF_RELEASE_0_3 = 1L << 62;

    private final Gateways gateways;
    private final FileLocation file;
    private final Range range;
    private final OutputStream target;
    private final TransferProgress progress;
    private byte[] piece = new byte[0];
    private long received;
    private @Nullable FileInfo info;

    /** @param length may extend beyond the end of the file */
    record Range(long offset, long length) {}

    Downloader(Gateways gateways, FileLocation file, Range range, OutputStream target, TransferProgress progress) {
        this.gateways = gateways;
        this.file = file;
        this.range = range;
        this.target = target;
        this.progress = progress;
    }

    FileInfo run() throws IOException {
        Attempts attempts = new Attempts(gateways);
        while (true) {
            long before = received;
            String gateway = gateways.address();
            try {
                receive(gateway);
                return info == null ? FileInfo.getDefaultInstance() : info;
            } catch (StatusRuntimeException e) {
                if (received > before) {
                    attempts.progressed();
                }
                if (!Attempts.isLost(e)) {
                    throw e;
                }
                attempts.failed(gateway, e);
            }
        }
    }

    private void receive(String gateway) throws IOException {
        DownloadRequest request = DownloadRequest.newBuilder()
                .setPath(file.path())
                .setParent(file.parent())
                .setOffset(range.offset + received)
                .setLength(range.length - received)
                .build();
        CancellableContext call = Context.current().withCancellation();
        Context before = call.attach();
        try {
            FilesGrpc.FilesBlockingStub stub = gateways.stream(gateway);
            Iterator<DownloadMessage> messages = ClientCalls.blockingServerStreamingCall(
                    stub.getChannel(), DOWNLOAD, stub.getCallOptions(), request);
            while (messages.hasNext()) {
                accept(messages.next());
            }
        } finally {
            call.detach(before);
            // If writing to the target has failed, the gateway would otherwise keep waiting for a reader.
            call.cancel(null);
        }
    }

    private void accept(DownloadMessage message) throws IOException {
        if (message.hasWaiting()) {
            progress.waiting(message.getWaiting().getAhead());
            return;
        }
        if (message.hasInfo()) {
            requireSame(message.getInfo());
            // A copy, because the caller may keep it, and the original holds on to the message's data.
            info = FileInfo.parseFrom(message.getInfo().toByteArray());
        }
        write(message.getData().asReadOnlyByteBuffer());
        received += message.getData().size();
        progress.copied(received);
    }

    /** {@code ByteString.writeTo} would allocate a copy of each message. */
    private void write(ByteBuffer data) throws IOException {
        if (piece.length < Math.min(data.remaining(), WRITE_BYTES)) {
            piece = new byte[Math.min(data.remaining(), WRITE_BYTES)];
        }
        while (data.hasRemaining()) {
            int bytes = Math.min(data.remaining(), piece.length);
            data.get(piece, 0, bytes);
            target.write(piece, 0, bytes);
        }
    }

    /** A download that resumes at another gateway must not mix two versions. */
    private void requireSame(FileInfo now) {
        if (info != null
                && (identity(info) != identity(now)
                        || info.getSize() != now.getSize()
                        || info.getMtimeNanos() != now.getMtimeNanos())) {
            throw Status.ABORTED
                    .withDescription("the file has changed since the download began")
                    .asRuntimeException();
        }
    }

    /** The inode numbers in snapshots change when the upgrade to release 0.4 is finalized. */
    private static long identity(FileInfo file) {
        long inode = file.getInode();
        return inode >= SNAPSHOT_MARKER_OF_RELEASE_0_3
                ? inode - SNAPSHOT_MARKER_OF_RELEASE_0_3 + SNAPSHOT_MARKER
                : inode;
    }
}
