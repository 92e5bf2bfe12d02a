package io.dbfs.cluster.mirror;

import io.dbfs.cluster.chunk.ChunkIo;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.task.LostChunks;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.common.StorageClasses;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.AllocateRequest;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Stores mirrored files in the cluster that this process leads. Thread-safe. */
public final class LocalMirrorStore implements MirrorStore {
    private static final long TIMEOUT_SECONDS = 20;

    private final ContentsGroup group;
    private final LostChunks lost;
    private final Function<AllocateRequest, AllocateReply> places;
    private final ChunkIo chunks;

    /** {@code places}: asks the leader for the place of a chunk. */
    public LocalMirrorStore(
            ContentsGroup group, LostChunks lost, Function<AllocateRequest, AllocateReply> places, ChunkIo chunks) {
        this.group = group;
        this.lost = lost;
        this.places = places;
        this.chunks = chunks;
    }

    @Override
    public FileAttributes attributes(InodeId inode) {
        return group.readNow(view -> view.attributes(inode));
    }

    @Override
    public List<FileAttributes> files(long after, int limit) {
        return group.readNow((ContentsView view) -> {
            List<FileAttributes> files = new ArrayList<>();
            view.files(after, file -> {
                files.add(file);
                return files.size() < limit;
            });
            return files;
        });
    }

    @Override
    public long lostChunks() {
        return group.readNow(lost::count);
    }

    @Override
    public boolean hasLostChunks(InodeId inode) {
        return group.readNow(view -> lost.affect(view, inode));
    }

    @Override
    public AllocateReply allocate(int bytes, DiskPolicy disks) {
        AllocateReply reply = places.apply(AllocateRequest.newBuilder()
                .setCount(1)
                .setBytes(bytes)
                .setStorageClass(StorageClasses.of(0, disks))
                .build());
        if (reply.getPlacementsCount() == 0) {
            throw new FsException(Errno.ENOSPC, "the mirror has no space for a chunk of " + bytes + " bytes now");
        }
        return reply;
    }

    @Override
    public ChunkInfo write(Placement placement, byte[] bytes) {
        return chunks.write(placement, bytes);
    }

    @Override
    public void commit(ContentsCommand command) {
        try {
            Refusals.check(group.propose(command)
                    .get(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .getRefusal());
        } catch (ExecutionException e) {
            throw e.getCause() instanceof NotLeaderException
                    ? new FsException(Errno.EAGAIN, "this process is no longer the leader of the mirror")
                    : new FsException(Errno.EIO, "commit to the mirror: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new FsException(Errno.ETIMEDOUT, "the mirror has not committed a copy in time", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FsException(Errno.EINTR, "interrupted while committing a copy", e);
        }
    }

    @Override
    public int featureLevel() {
        return group.group().featureLevel();
    }
}
