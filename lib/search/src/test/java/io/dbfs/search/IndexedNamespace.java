package io.dbfs.search;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.dbfs.common.Refusals;
import io.dbfs.common.TimeSource;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateView;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.Caller;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.ClusterPair;
import io.dbfs.proto.ConfirmReleasedCommand;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.FindReply;
import io.dbfs.proto.FindRequest;
import io.dbfs.proto.FoundName;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.NodeReportReply;
import io.dbfs.proto.PutPairCommand;
import io.dbfs.proto.RegisterClusterCommand;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.proto.StampedNameOperation;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupLogs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.lucene.store.ByteBuffersDirectory;

/** A namespace in memory with an index of it; no cluster answers. */
public final class IndexedNamespace implements AutoCloseable {
    public static final long ROOT = 1;

    private final MemoryKvStore state = new MemoryKvStore();
    private final LocalGroup group =
            new LocalGroup(new SupernodeMachine(), state, () -> Instant.ofEpochSecond(0, state.appliedIndex() + 1));
    private final Channels channels = new Channels();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("test"));
    private final NameStore store;
    private final InodeIndexer indexer;
    private int uid;

    public IndexedNamespace() {
        GroupLogs groups = new GroupLogs(List::of, channels, timer);
        try {
            store = new NameStore(new ByteBuffersDirectory());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        indexer = new InodeIndexer(group, new ClusterContents(groups, channels, System::nanoTime), store);
        // The first command creates the root directory.
        propose(NamesCommand.newBuilder().setConfirmReleased(ConfirmReleasedCommand.getDefaultInstance()));
    }

    private NameOutcome propose(NamesCommand.Builder command) {
        return propose(command, NameOutcome.getDefaultInstance());
    }

    private <R extends Message> R propose(NamesCommand.Builder command, R outcome) {
        return group.propose(Proposal.idempotent(new MessageCommand<>(command.build(), outcome)))
                .join();
    }

    /** Registers clusters 1 and 2 as a pair whose mirror serves. */
    void failOver() {
        register("home");
        ClusterPair.Builder pair = ClusterPair.newBuilder()
                .setHome("home")
                .setMirror("mirror")
                .setEpoch(2)
                .setMirrorServes(true);
        Refusals.check(propose(NamesCommand.newBuilder()
                        .setPutPair(PutPairCommand.newBuilder().setPair(pair)))
                .getRefusal());
        register("mirror");
    }

    private void register(String name) {
        RegisterClusterCommand.Builder command = RegisterClusterCommand.newBuilder()
                .setCluster(RegisteredCluster.newBuilder().setName(name).setUuid(name));
        Refusals.check(
                propose(NamesCommand.newBuilder().setRegisterCluster(command), NodeReportReply.getDefaultInstance())
                        .getRefusal());
    }

    /** Sets the owner of what is created from now on. */
    public void actAs(int newUid) {
        uid = newUid;
    }

    /** Creates a file or directory, and returns its inode. */
    public long create(long parent, String name, InodeType type, int mode) {
        return create(parent, ByteString.copyFromUtf8(name), type, mode);
    }

    public long create(long parent, ByteString name, InodeType type, int mode) {
        return run(NameOperation.newBuilder()
                        .setCreate(CreateOperation.newBuilder()
                                .setParent(parent)
                                .setName(name)
                                .setType(type)
                                .setMode(mode)))
                .getInode()
                .getId();
    }

    /** Changes the namespace. */
    public NameOutcome run(NameOperation.Builder operation) {
        operation.setCaller(Caller.newBuilder().setUid(uid).setGid(uid));
        NameOutcome outcome = propose(NamesCommand.newBuilder()
                .setOperation(StampedNameOperation.newBuilder()
                        .setOperation(operation)
                        .setHomeCluster(1)));
        if (outcome.getRefusal().getErrno() != 0) {
            throw new IllegalStateException(outcome.getRefusal().getMessage());
        }
        return outcome;
    }

    /** Indexes everything. */
    public void index() {
        try {
            Optional<Long> last = Optional.of(0L);
            while (last.isPresent()) {
                last = indexer.indexAfter(last.get());
            }
            store.refresh();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Indexes what has changed. */
    public void index(Long... inodes) {
        try {
            indexer.index(List.of(inodes));
            store.refresh();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a feed that has reached this index in the logs of the namespace and of clusters 1 and 2. */
    IndexFeed feedAt(long index, GroupLogs groups) throws IOException {
        ChangePosition position = ChangePosition.newBuilder().setIndex(index).build();
        indexer.commit(Positions.since(0, position)
                .with(Map.of(1, position, 2, position))
                .toText());
        return new IndexFeed(
                group,
                groups,
                new ClusterContents(groups, channels, System::nanoTime),
                "test index",
                indexer,
                TimeSource.SYSTEM,
                () -> false);
    }

    public FindReply find(FindRequest.Builder request) {
        FindRequest limited =
                request.getLimit() == 0 ? request.setLimit(Finder.LIMIT_MAX).build() : request.build();
        try {
            return store.read(reader -> {
                try (StateView view = group.view(KvStore.NEWEST)) {
                    return new Finder(new NamesReader(view), limited, state.appliedIndex(), () -> false).find(reader);
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The names that a search returns, in order. */
    public List<String> names(FindRequest.Builder request) {
        return find(request).getNamesList().stream()
                .map(FoundName::getName)
                .map(ByteString::toStringUtf8)
                .toList();
    }

    @Override
    public void close() {
        timer.shutdownNow();
        channels.close();
        group.close();
        try {
            store.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
