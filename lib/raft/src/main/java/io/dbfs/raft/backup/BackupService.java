package io.dbfs.raft.backup;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.ReplicatedGroup.Leadership;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.machine.StateView;
import io.dbfs.proto.BackupGrpc;
import io.dbfs.proto.OpenStateReply;
import io.dbfs.proto.OpenStateRequest;
import io.dbfs.proto.ReadStateReply;
import io.dbfs.proto.ReadStateRequest;
import io.dbfs.proto.StateOrigin;
import io.dbfs.raft.Replies;
import io.grpc.stub.StreamObserver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Serves a group's whole state for backups, if this replica leads. Thread-safe. */
public final class BackupService extends BackupGrpc.BackupImplBase implements AutoCloseable {
    /** The limit of open views, each of which pins old versions of records on disk. */
    static final int COPIES_MAX = 4;

    static final long IDLE_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

    private final ReplicatedGroup group;
    private final Replies replies;
    private final ReleasePause pause;
    private final LongSupplier nanoTime;
    private final BooleanSupplier isEncrypted;
    private final Map<Long, StateCopy> copies = new HashMap<>();
    private long lastId;

    /**
     * @param pause begins before a view is opened, and ends with its first read
     * @param nanoTime monotonic clock; the ids of views begin with it, so that they differ from those of an earlier process
     */
    public BackupService(
            ReplicatedGroup group,
            Replies replies,
            ReleasePause pause,
            LongSupplier nanoTime,
            BooleanSupplier isEncrypted) {
        this.isEncrypted = isEncrypted;
        this.group = group;
        this.replies = replies;
        this.pause = pause;
        this.nanoTime = nanoTime;
        this.lastId = nanoTime.getAsLong();
    }

    @Override
    public void openState(OpenStateRequest request, StreamObserver<OpenStateReply> client) {
        pause.begin();
        CompletableFuture<OpenStateReply> opened = group.readBarrier()
                .thenApply(passed -> open(request))
                .whenComplete((reply, failure) -> {
                    if (failure != null) {
                        pause.end();
                    }
                });
        replies.send("backup", opened, OpenStateReply.getDefaultInstance(), client);
    }

    private synchronized OpenStateReply open(OpenStateRequest request) {
        if (!request.getCanEncrypt() && isEncrypted.getAsBoolean()) {
            throw new FsException(
                    Errno.EPERM,
                    "the system is encrypted, but this release of dbfs cannot encrypt backups; upgrade it");
        }
        if (copies.size() >= COPIES_MAX) {
            throw new FsException(Errno.EBUSY, COPIES_MAX + " backups are already in progress");
        }
        Leadership leadership = requireLeader();
        List<String> voters = group.members().stream()
                .filter(Member::votes)
                .map(Member::raftAddress)
                .toList();
        StateView view = group.view(KvStore.NEWEST);
        StateOrigin origin = StateOrigin.newBuilder()
                .setIndex(view.index())
                .setTerm(leadership.term())
                .setFeatureLevel(group.featureLevel())
                .addAllVoters(voters)
                .build();
        copies.put(++lastId, new StateCopy(view, leadership.term(), pause, nanoTime.getAsLong()));
        return OpenStateReply.newBuilder().setView(lastId).setOrigin(origin).build();
    }

    private Leadership requireLeader() {
        Leadership leadership = group.leadership();
        if (!leadership.leads()) {
            throw new NotLeaderException(leadership.leaderRaftAddress());
        }
        return leadership;
    }

    @Override
    public void readState(ReadStateRequest request, StreamObserver<ReadStateReply> client) {
        replies.send("backup", read(request), ReadStateReply.getDefaultInstance(), client);
    }

    private CompletableFuture<ReadStateReply> read(ReadStateRequest request) {
        if (request.getClose()) {
            close(request.getView());
            return CompletableFuture.completedFuture(ReadStateReply.getDefaultInstance());
        }
        StateCopy copy = copy(request.getView());
        if (copy == null) {
            return CompletableFuture.failedFuture(notOpen());
        }
        // Another leader would not have paused. After the first read that does not matter.
        CompletableFuture<Void> confirmed = copy.isUnread()
                ? group.readBarrier().thenRun(() -> requireTerm(copy.term()))
                : CompletableFuture.completedFuture(null);
        return confirmed.thenApply(passed -> copy.read(request.getAfter(), nanoTime.getAsLong()));
    }

    private void requireTerm(long term) {
        if (requireLeader().term() != term) {
            throw notOpen();
        }
    }

    static FsException notOpen() {
        return new FsException(Errno.ESTALE, "the leader has changed, or nothing was read for a minute; start again");
    }

    private synchronized @Nullable StateCopy copy(long id) {
        return copies.get(id);
    }

    private void close(long id) {
        StateCopy copy;
        synchronized (this) {
            copy = copies.remove(id);
        }
        if (copy != null) {
            copy.close();
        }
    }

    /** Closes idle views. It is called about once per second. */
    public void tick() {
        long now = nanoTime.getAsLong();
        List<Long> idle;
        synchronized (this) {
            idle = copies.entrySet().stream()
                    .filter(copy -> now - copy.getValue().lastUseNanos() >= IDLE_NANOS_MAX)
                    .map(Map.Entry::getKey)
                    .toList();
        }
        idle.forEach(this::close);
    }

    /** Closes all views. */
    @Override
    public void close() {
        List<Long> all;
        synchronized (this) {
            all = List.copyOf(copies.keySet());
        }
        all.forEach(this::close);
    }
}
