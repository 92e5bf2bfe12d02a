package io.dbfs.raft.jraft.storage;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.LocalStorageOutter.LocalSnapshotPbMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.rpc.RaftClientService;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.google.protobuf.InvalidProtocolBufferException;
import io.dbfs.raft.jraft.peer.Peers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the leader's Raft snapshot piece by piece. The size of a piece follows the speed of the link, so that only a
 * stalled transfer times out. One thread reads, and any thread may cancel.
 */
final class RemoteRaftSnapshot {
    static final int PIECE_BYTES_MAX = 1 << 20;

    private static final int PIECE_BYTES_MIN = 16 << 10;
    private static final Duration PIECE_TIMEOUT = Duration.ofSeconds(10);

    /** Short, because the leader's heartbeats may have to queue behind a piece. */
    private static final Duration PIECE_TARGET = Duration.ofMillis(200);

    private static final Pattern URI = Pattern.compile(Snapshot.REMOTE_SNAPSHOT_URI_SCHEME + "(.+)/([0-9]{1,19})");

    /** The metadata and the files of a Raft snapshot. */
    record Listing(SnapshotMeta meta, List<RaftSnapshotFile> files) {}

    private final RaftClientService client;
    private final String leader;
    private final long readerId;
    private final LongSupplier nanoTime;
    private int pieceBytes = PIECE_BYTES_MIN;

    private volatile boolean cancelled;
    private volatile CompletableFuture<GetFileResponse> pending = new CompletableFuture<>();

    private RemoteRaftSnapshot(RaftClientService client, String leader, long readerId, LongSupplier nanoTime) {
        this.client = client;
        this.leader = leader;
        this.readerId = readerId;
        this.nanoTime = nanoTime;
    }

    /** The snapshot at the URI of a leader's request; empty if the URI is invalid. */
    static Optional<RemoteRaftSnapshot> at(String uri, RaftClientService client, LongSupplier nanoTime) {
        Matcher parts = URI.matcher(uri);
        return parts.matches()
                ? Optional.of(new RemoteRaftSnapshot(
                        client, parts.group(1), Long.parseUnsignedLong(parts.group(2)), nanoTime))
                : Optional.empty();
    }

    /** The leader's Raft address. */
    String leader() {
        return leader;
    }

    Listing list() throws TransferException {
        LocalSnapshotPbMeta table;
        try {
            table = LocalSnapshotPbMeta.parseFrom(request(Snapshot.JRAFT_SNAPSHOT_META_FILE, 0, Integer.MAX_VALUE)
                    .getData());
        } catch (InvalidProtocolBufferException e) {
            throw new TransferException("the list of files cannot be read", e);
        }
        List<RaftSnapshotFile> files = new ArrayList<>();
        for (LocalSnapshotPbMeta.File file : table.getFilesList()) {
            if (!RaftSnapshotFiles.isValidName(file.getName())) {
                throw new TransferException("file name: " + file.getName() + " (expected: a file of the state)");
            }
            files.add(new RaftSnapshotFile(file.getName(), FileChecksum.in(file.getMeta())));
        }
        return new Listing(table.getMeta(), files);
    }

    /** Returns the piece of a file that starts at an offset. */
    GetFileResponse read(RaftSnapshotFile file, long offset) throws TransferException {
        long began = nanoTime.getAsLong();
        GetFileResponse piece = request(file.name(), offset, pieceBytes);
        long nanos = nanoTime.getAsLong() - began;
        if (nanos > PIECE_TARGET.toNanos()) {
            pieceBytes = Math.max(PIECE_BYTES_MIN, pieceBytes / 2);
        } else if (nanos < PIECE_TARGET.toNanos() / 2 && !piece.getEof()) {
            pieceBytes = Math.min(PIECE_BYTES_MAX, pieceBytes * 2);
        }
        return piece;
    }

    /** Makes the request in progress and all later ones fail. Does not block. */
    void cancel() {
        cancelled = true;
        pending.completeExceptionally(cancellation());
    }

    void requireNotCancelled() throws TransferException {
        if (cancelled) {
            throw cancellation();
        }
    }

    private static TransferException cancellation() {
        return new TransferException("the leader has changed or was unreachable, or this process is stopping");
    }

    private GetFileResponse request(String name, long offset, int count) throws TransferException {
        CompletableFuture<GetFileResponse> reply = new CompletableFuture<>();
        pending = reply;
        requireNotCancelled();
        GetFileRequest request = GetFileRequest.newBuilder()
                .setReaderId(readerId)
                .setFilename(name)
                .setOffset(offset)
                .setCount(count)
                .setReadPartly(true)
                .build();
        var _ = client.getFile(
                Peers.peer(leader).getEndpoint(),
                request,
                (int) PIECE_TIMEOUT.toMillis(),
                new RpcResponseClosureAdapter<>() {
                    @Override
                    public void run(Status status) {
                        if (status.isOk()) {
                            reply.complete(getResponse());
                        } else {
                            reply.completeExceptionally(new TransferException(status.getErrorMsg()));
                        }
                    }
                });
        try {
            return reply.join();
        } catch (CompletionException e) {
            throw (TransferException) e.getCause();
        }
    }
}
