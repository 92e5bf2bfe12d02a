package io.dbfs.cluster.leader;

import com.google.common.reflect.Reflection;
import com.google.protobuf.ByteString;
import io.dbfs.cluster.chunk.ReplicaIo;
import io.dbfs.cluster.contents.ContentsMachine;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.cluster.task.SettlePolicy;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.AllocateRequest;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.DropOperation;
import io.dbfs.proto.Extent;
import io.dbfs.proto.JoinRequest;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.Placement;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A cluster in memory with two nodes and a manual clock, whose packer can be interrupted between any two steps. */
final class PackingCluster implements ReplicaIo, AutoCloseable {
    /** The points between the steps of storing a pack. */
    enum Step {
        SELECTED,
        ALLOCATED,
        READ,
        WRITTEN,
        COMMITTED
    }

    final Map<Long, ByteString> chunks = new HashMap<>();
    final ContentsGroup group;
    final NodeMonitor nodes = new NodeMonitor(() -> 0, Duration.ofHours(1), Duration.ofHours(1), Duration.ofHours(1));
    Consumer<Step> atStep = step -> {};
    List<Integer> chain = List.of(1, 2);
    int reads;

    /** Nodes whose reads time out. */
    Set<Integer> unreachable = Set.of();

    /** Is given the action that applies the commit of a pack, and returns what the leader learns. */
    Function<Supplier<CompletableFuture<?>>, CompletableFuture<?>> commits = Supplier::get;

    private Instant now = Instant.parse("2027-01-01T00:00:00Z");
    final SettlePolicy settling = new SettlePolicy(nodes, () -> now);
    final PackReader packs = new PackReader(this, nodes, (chunk, node) -> {});
    private long lastChunk;
    private boolean isCommitNext;

    PackingCluster(int level) {
        group = new ContentsGroup(new LocalGroup(new ContentsMachine(), new MemoryKvStore(), () -> now, level));
        group.propose(LeaderCommands.form("test", LeaderSettings.DEFAULTS)).join();
        for (String name : List.of("a", "b")) {
            group.propose(LeaderCommands.join(JoinRequest.newBuilder()
                            .setName(name)
                            .setAddress(name + ":1")
                            .setRaftAddress(name + ":2")
                            .build()))
                    .join();
        }
        group.reserveChunkIds(1 << 20).join();
        nodes.begin(group.readNow(ContentsView::nodes));
    }

    /** The packer of a new leader. */
    Packer newPacker() {
        ContentsGroup intercepted = new ContentsGroup(Reflection.newProxy(ReplicatedGroup.class, this::intercept));
        return new Packer(
                group, nodes, settling, new PackWriter(intercepted, this::allocate, packs, this), 1 << 20, () -> true);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The proxy returns the future to its caller.
    private @Nullable Object intercept(Object proxy, Method method, Object[] arguments)
            throws ReflectiveOperationException {
        if (!isCommitNext || !method.getName().equals("propose")) {
            return method.invoke(group.group(), arguments);
        }
        return commit((Proposal<?>) arguments[0]);
    }

    private CompletableFuture<?> commit(Proposal<?> proposal) {
        isCommitNext = false;
        CompletableFuture<?> outcome = commits.apply(() -> group.group().propose(proposal));
        atStep.accept(Step.COMMITTED);
        return outcome;
    }

    /** Deletes the chunks that the first node has been told to delete. */
    void deleteDropped() {
        chunks.keySet().removeIf(chunk -> group.readNow(view -> view.drops(1, new ChunkId(chunk))));
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    private CompletableFuture<AllocateReply> allocate(AllocateRequest request) {
        atStep.accept(Step.SELECTED);
        Placement.Builder placement =
                Placement.newBuilder().setChunkId(++lastChunk).addAllChain(nodes.addresses(chain));
        atStep.accept(Step.ALLOCATED);
        return CompletableFuture.completedFuture(
                AllocateReply.newBuilder().addPlacements(placement).build());
    }

    @Override
    public ByteString read(ChunkId chunk, int offset, int length, NodeAddress node) {
        reads++;
        if (unreachable.contains(node.getNodeId())) {
            throw new FsException(Errno.ETIMEDOUT, "the node does not respond");
        }
        ByteString bytes = chunks.get(chunk.value());
        if (bytes == null) {
            throw new FsException(Errno.ENOENT, "no such chunk");
        }
        return bytes.substring(offset, offset + length);
    }

    @Override
    public ChunkInfo write(Placement placement, byte[] bytes) {
        atStep.accept(Step.READ);
        chunks.put(placement.getChunkId(), ByteString.copyFrom(bytes));
        atStep.accept(Step.WRITTEN);
        isCommitNext = true;
        return ChunkInfo.newBuilder()
                .setId(placement.getChunkId())
                .setLength(bytes.length)
                .addAllReplicas(chain)
                .build();
    }

    void execute(ContentsOperation.Builder operation) {
        Refusals.check(group.execute(operation.build()).join().getRefusal());
    }

    long nanos() {
        return Duration.between(Instant.EPOCH, now).toNanos();
    }

    void write(long inode, int offset, byte[] bytes) {
        execute(ContentsOperation.newBuilder()
                .setCommit(CommitOperation.newBuilder()
                        .setInode(inode)
                        .setTimeNanos(nanos())
                        .addExtents(Extent.newBuilder()
                                .setOffset(offset)
                                .setLength(bytes.length)
                                .setInline(ByteString.copyFrom(bytes)))));
    }

    void drop(long inode) {
        execute(ContentsOperation.newBuilder()
                .setDrop(DropOperation.newBuilder().addInodes(inode)));
    }

    /** Reads a file from the state and from the chunks that the state knows. */
    byte[] contents(long inode) {
        return group.readNow(view -> {
            byte[] all = new byte[(int) view.attributes(new InodeId(inode)).getSize()];
            view.extents(new InodeId(inode), 0, extent -> {
                ByteString bytes = extent.getInline();
                if (extent.hasChunk()) {
                    long chunk = extent.getChunk().getChunkId();
                    int from = extent.getChunk().getChunkOffset();
                    Objects.requireNonNull(view.chunk(new ChunkId(chunk)).orElse(null), "record of the chunk");
                    bytes = Objects.requireNonNull(chunks.get(chunk)).substring(from, from + extent.getLength());
                }
                bytes.copyTo(all, (int) extent.getOffset());
                return true;
            });
            return all;
        });
    }

    long inlineBytes(long inode) {
        long[] bytes = new long[1];
        return group.readNow(view -> {
            view.extents(new InodeId(inode), 0, extent -> {
                bytes[0] += extent.getInline().size();
                return true;
            });
            return bytes[0];
        });
    }

    /** The length of all chunks that the state knows. */
    long storedBytes() {
        return group.readNow(view -> chunks.keySet().stream()
                .flatMap(chunk -> view.chunk(new ChunkId(chunk)).stream())
                .mapToLong(record -> record.getLength())
                .sum());
    }

    ContentsRecord record() {
        return group.readNow(ContentsView::cluster);
    }

    @Override
    public void close() {
        group.group().close();
    }
}
