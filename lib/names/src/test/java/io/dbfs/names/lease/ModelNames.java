package io.dbfs.names.lease;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.NameReads;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.NamesTables;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.EndSessionCommand;
import io.dbfs.proto.EndSessionOutcome;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.LeaseCommand;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.NodeReportReply;
import io.dbfs.proto.OpenSessionCommand;
import io.dbfs.proto.OpenSessionReply;
import io.dbfs.proto.ReadDirectoryRequest;
import io.dbfs.proto.RegisterClusterCommand;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.proto.ReserveInodesCommand;
import io.dbfs.proto.ReservedInodes;
import io.dbfs.proto.StampedNameOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** A whole namespace, decided by the supernode's state machine. */
final class ModelNames {
    static final SupernodeMachine MACHINE = new SupernodeMachine();

    private static final StateReader NOTHING = new MemoryKvStore().live();
    private static final ModelNames FIRST = withRoot();

    /** The creations of the tree that each schedule begins with. */
    static final List<NameOutcome> TREE = FIRST.plant();

    private final Transaction state = new Transaction(NOTHING, new ApplyContext(1, 0, 1, FeatureLevel.NEWEST));
    private long index = 1;
    private int level = FeatureLevel.NEWEST;

    private ModelNames() {}

    /** With the {@link #TREE}. */
    static ModelNames create() {
        return FIRST.withoutLeases();
    }

    private static ModelNames withRoot() {
        ModelNames names = new ModelNames();
        MACHINE.upgrade(names.state, FeatureLevel.FIRST);
        // Random operations guess low ids. No program can know the id of an inode that another mount has not shipped.
        var _ = names.apply(
                NamesCommand.newBuilder()
                        .setReserveInodes(ReserveInodesCommand.newBuilder().setCount(100)),
                ReservedInodes.getDefaultInstance());
        var registered = names.apply(
                NamesCommand.newBuilder()
                        .setRegisterCluster(RegisterClusterCommand.newBuilder()
                                .setCluster(RegisteredCluster.newBuilder()
                                        .setName("c")
                                        .setUuid("c"))),
                NodeReportReply.getDefaultInstance());
        assertFalse(registered.hasRefusal());
        // Its id stays valid. Queuing a range of ids for it at each revocation would take most of the model's time.
        NamesTables.CLUSTERS.delete(names.state, 1L);
        return names;
    }

    /** Two branches, so that two mounts can each move one below the other. */
    private List<NameOutcome> plant() {
        List<NameOutcome> made = new ArrayList<>();
        for (String branch : List.of("a", "b")) {
            long parent = InodeId.ROOT.value();
            for (String name : List.of(branch, "c")) {
                NameOutcome directory = apply(creation(parent, name, true), 0);
                parent = directory.getInode().getId();
                made.add(directory);
                made.add(apply(creation(parent, "d", false), 0));
            }
        }
        return made;
    }

    static NameOperation creation(long parent, String name, boolean directory) {
        return NameOperation.newBuilder()
                .setCreate(CreateOperation.newBuilder()
                        .setParent(parent)
                        .setName(ByteString.copyFromUtf8(name))
                        .setType(directory ? InodeType.DIRECTORY : InodeType.REGULAR))
                .build();
    }

    Inode anyInode(SplittableRandom random) {
        List<Inode> all = reader().inodesAfter(0, Integer.MAX_VALUE);
        return all.get(random.nextInt(all.size()));
    }

    /** Decides further commands as a system does whose upgrade is not finalized. */
    void useLevel(int earlier) {
        level = earlier;
    }

    ModelNames withoutLeases() {
        ModelNames copy = new ModelNames();
        copy.index = index;
        state.mergeInto(copy.state);
        NamesTables.LEASES.scan(state, (lease, record) -> {
            NamesTables.LEASES.delete(copy.state, lease);
            return true;
        });
        return copy;
    }

    NamesReader reader() {
        return new NamesReader(state);
    }

    void restored() {
        MACHINE.restored(state);
    }

    long openSession() {
        return apply(
                        NamesCommand.newBuilder().setOpenSession(OpenSessionCommand.getDefaultInstance()),
                        OpenSessionReply.getDefaultInstance())
                .getSession();
    }

    void endSession(long session) {
        var _ = apply(
                NamesCommand.newBuilder()
                        .setEndSession(EndSessionCommand.newBuilder().setSession(session)),
                EndSessionOutcome.getDefaultInstance());
    }

    /** @param newInode 0: the next one that no journal has */
    NameOutcome apply(NameOperation operation, long newInode) {
        return apply(
                NamesCommand.newBuilder()
                        .setOperation(StampedNameOperation.newBuilder()
                                .setOperation(operation)
                                .setHomeCluster(1)
                                .setNewInode(newInode)),
                NameOutcome.getDefaultInstance());
    }

    JournalReply apply(LeaseCommand.Builder command) {
        return apply(NamesCommand.newBuilder().setLease(command), JournalReply.getDefaultInstance());
    }

    private <O extends MessageLite> O apply(NamesCommand.Builder command, O prototype) {
        Transaction changes = new Transaction(state, new ApplyContext(++index, 0, 1, level));
        O outcome = MACHINE.decide(changes, new MessageCommand<>(command.build(), prototype));
        changes.mergeInto(state);
        return outcome;
    }

    /** The inode of each name. */
    Map<NamesTables.Name, Long> entries() {
        Map<NamesTables.Name, Long> entries = new HashMap<>();
        NamesTables.ENTRIES.scan(state, (name, entry) -> {
            entries.put(name, entry.getInode());
            return true;
        });
        return entries;
    }

    /** All inodes and entries. */
    List<Object> dump() {
        List<Object> records = new ArrayList<>();
        NamesTables.INODES.scan(state, (id, inode) -> records.add(withoutTimes(inode)));
        NamesTables.ENTRIES.scan(state, (name, entry) -> records.add(List.of(name, entry)));
        NamesTables.XATTRS.scan(state, (name, value) -> records.add(List.of(name, value)));
        return records;
    }

    /** What {@code ls -l} shows of a directory, or its errno. */
    static Object list(NamesReader names, long directory) {
        try {
            return NameReads.readDirectory(
                            names,
                            ReadDirectoryRequest.newBuilder()
                                    .setDirectory(directory)
                                    .setWithInodes(true)
                                    .build())
                    .getEntriesList()
                    .stream()
                    .map(entry -> List.of(entry.getName(), withoutTimes(entry.getInode())))
                    .toList();
        } catch (FsException e) {
            return e.errno();
        }
    }

    static Inode withoutTimes(Inode inode) {
        return inode.toBuilder()
                .clearAtimeNanos()
                .clearMtimeNanos()
                .clearCtimeNanos()
                .clearBirthNanos()
                .build();
    }
}
