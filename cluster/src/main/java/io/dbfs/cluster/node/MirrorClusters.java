package io.dbfs.cluster.node;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.chunk.ChunkIo;
import io.dbfs.cluster.member.ApiLocator;
import io.dbfs.cluster.mirror.MirrorSources;
import io.dbfs.cluster.mirror.MirroredCluster;
import io.dbfs.common.InodeId;
import io.dbfs.proto.ChangeLogGrpc;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ConfirmCopiesRequest;
import io.dbfs.proto.DescribeLogRequest;
import io.dbfs.proto.FollowRequest;
import io.dbfs.proto.ListFilesReply;
import io.dbfs.proto.ListFilesRequest;
import io.dbfs.proto.MirrorSourceGrpc;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.ReadFileReply;
import io.dbfs.proto.ReadFileRequest;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.leader.LogFollower;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

/** Locates source clusters through the supernode. Thread-safe. */
final class MirrorClusters implements MirrorSources {
    private final Channels channels;
    private final SupernodeRequests supernodes;
    private final ScheduledExecutorService timer;

    /** {@code timer}: runs calls to the supernode. */
    MirrorClusters(Channels channels, SupernodeRequests supernodes, ScheduledExecutorService timer) {
        this.channels = channels;
        this.supernodes = supernodes;
        this.timer = timer;
    }

    @Override
    public MirroredCluster cluster(String name, long epoch) {
        return new Remote(
                ApiLocator.calls(channels, List.of(supernodes.locatorOf(name))),
                new ChunkIo(channels.wire(), written -> {}),
                supernodes,
                epoch);
    }

    @Override
    public Subscription follow(String name, FollowRequest start, LogFollower.Consumer consumer) {
        LogFollower log = new LogFollower(channels, () -> supernodes.nodesOf(name), timer, start, consumer);
        log.start();
        return new Subscription(log::proceed, log::close);
    }

    private record Remote(GroupCalls leader, ChunkIo chunks, SupernodeRequests supernodes, long epoch)
            implements MirroredCluster {
        @Override
        public ChangePosition probe(boolean copying) {
            ListFilesRequest none = ListFilesRequest.newBuilder()
                    .setAfter(-1)
                    .setEpoch(epoch)
                    .setCopying(copying)
                    .build();
            return leader.callOnce(MirrorSourceGrpc.getListFilesMethod(), none).getPosition();
        }

        @Override
        public boolean isDeleted(InodeId inode) {
            return supernodes.isDeleted(inode);
        }

        @Override
        public ListFilesReply files(long after) {
            ListFilesRequest request = ListFilesRequest.newBuilder()
                    .setAfter(after)
                    .setEpoch(epoch)
                    .build();
            return leader.callOnce(MirrorSourceGrpc.getListFilesMethod(), request);
        }

        @Override
        public ReadFileReply file(InodeId inode, long offset) {
            ReadFileRequest request = ReadFileRequest.newBuilder()
                    .setInode(inode.value())
                    .setOffset(offset)
                    .setEpoch(epoch)
                    .build();
            return leader.callOnce(MirrorSourceGrpc.getReadFileMethod(), request);
        }

        @Override
        public long lastChange(ChangePosition since) {
            DescribeLogRequest request =
                    DescribeLogRequest.newBuilder().setSince(since).build();
            return leader.callOnce(ChangeLogGrpc.getDescribeLogMethod(), request)
                    .getLastChange();
        }

        @Override
        public void confirm(ChangePosition position) {
            ConfirmCopiesRequest request = ConfirmCopiesRequest.newBuilder()
                    .setEpoch(epoch)
                    .setPosition(position)
                    .build();
            var _ = leader.callOnce(MirrorSourceGrpc.getConfirmCopiesMethod(), request);
        }

        @Override
        public ByteString read(ChunkInfo chunk, int offset, int length, List<NodeAddress> nodes) {
            return chunks.read(chunk, offset, length, nodes);
        }
    }
}
