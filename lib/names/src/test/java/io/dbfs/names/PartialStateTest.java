package io.dbfs.names;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.StateView;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTables.Link;
import io.dbfs.names.state.NamesTables.Name;
import io.dbfs.names.state.NamesTables.Pair;
import io.dbfs.proto.Caller;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.Inode;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.StampedNameOperation;
import io.dbfs.testing.Seeds;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * An operation has the same outcome on the whole namespace and on the part that it names: the directories with their entries, the
 * inodes in them, and for a rename the directories above. A mount can so decide operations in directories that it has leased.
 */
final class PartialStateTest {
    private static final int OPERATIONS = 20_000;

    private final SupernodeMachine machine = new SupernodeMachine();
    private final MemoryKvStore store = new MemoryKvStore();
    private long index;

    @Test
    void thePartThatAnOperationNamesDecidesIt() {
        long seed = Seeds.ofRun();
        System.out.println("seed " + seed);
        RandomOperations operations = new RandomOperations(new SplittableRandom(seed));
        commit(decide(
                store.live(),
                NamesCommand.newBuilder()
                        .setRootOwner(Caller.getDefaultInstance())
                        .setConfirmReleased(io.dbfs.proto.ConfirmReleasedCommand.getDefaultInstance())));
        for (int i = 0; i < OPERATIONS; i++) {
            NameOperation operation = operations.next().build();
            NamesCommand.Builder command = NamesCommand.newBuilder()
                    .setOperation(StampedNameOperation.newBuilder()
                            .setOperation(operation)
                            .setHomeCluster(1)
                            .setNewInode(i + 2));
            Decided whole = decide(store.live(), command);
            Decided part = decide(partOf(operation), command);
            assertEquals(whole.outcome, part.outcome, () -> "seed " + seed + ": " + operation);
            commit(whole);
            operations.add(whole.outcome);
        }
    }

    private Decided decide(StateReader state, NamesCommand.Builder command) {
        ApplyContext at = new ApplyContext(index + 1, 0, index + 1, FeatureLevel.LOCAL_DECISIONS);
        Transaction changes = new Transaction(state, at);
        NameOutcome outcome =
                machine.decide(changes, new MessageCommand<>(command.build(), NameOutcome.getDefaultInstance()));
        return new Decided(changes, outcome);
    }

    private void commit(Decided decided) {
        store.commit(++index, decided.changes.mutations());
    }

    private record Decided(Transaction changes, NameOutcome outcome) {}

    private StateReader partOf(NameOperation operation) {
        Transaction part =
                new Transaction(new MemoryKvStore().live(), new ApplyContext(1, 0, 0, FeatureLevel.LOCAL_DECISIONS));
        try (StateView view = store.view(KvStore.NEWEST)) {
            Part copy = new Part(view, part);
            directories(operation).forEach(copy::directory);
            inodes(operation).forEach(copy::inode);
            if (operation.hasRename()) {
                copy.ancestors(operation.getRename().getParent());
                copy.ancestors(operation.getRename().getNewParent());
            }
        }
        return part;
    }

    private static LongStream directories(NameOperation operation) {
        return switch (operation.getOperationCase()) {
            case CREATE -> LongStream.of(operation.getCreate().getParent());
            case LINK -> LongStream.of(operation.getLink().getParent());
            case UNLINK -> LongStream.of(operation.getUnlink().getParent());
            case REMOVE_DIRECTORY ->
                LongStream.of(operation.getRemoveDirectory().getParent());
            case RENAME ->
                LongStream.of(
                        operation.getRename().getParent(), operation.getRename().getNewParent());
            default -> LongStream.empty();
        };
    }

    private static LongStream inodes(NameOperation operation) {
        return switch (operation.getOperationCase()) {
            case LINK -> LongStream.of(operation.getLink().getInode());
            case SET_IDENTITY -> LongStream.of(operation.getSetIdentity().getInode());
            case SET_XATTR -> LongStream.of(operation.getSetXattr().getInode());
            case REMOVE_XATTR -> LongStream.of(operation.getRemoveXattr().getInode());
            default -> LongStream.empty();
        };
    }

    /** Copies parts of the namespace. */
    private record Part(StateView whole, Transaction part) {
        void directory(long id) {
            inode(id);
            NamesTables.ENTRIES.scan(whole, new Name(id, ByteString.EMPTY), 1, (name, entry) -> {
                entry(id, name, entry);
                return true;
            });
        }

        private void entry(long directory, Name name, EntryRecord entry) {
            NamesTables.ENTRIES.put(part, name, entry);
            NamesTables.COOKIES.put(part, new Pair(directory, entry.getCookie()), entry);
            inode(entry.getInode());
        }

        void inode(long id) {
            if (id == 0) {
                return;
            }
            InodeId inode = new InodeId(id);
            NamesTables.INODES.get(whole, inode).ifPresent(record -> NamesTables.INODES.put(part, inode, record));
            NamesTables.ORPHANS.get(whole, inode).ifPresent(record -> NamesTables.ORPHANS.put(part, inode, record));
            NamesTables.LINKS.scan(whole, new Link(id, 0, 0), 1, link -> {
                NamesTables.LINKS.add(part, link);
                return true;
            });
            new NamesReader(whole)
                    .xattrs(inode)
                    .forEach((name, value) -> NamesTables.XATTRS.put(part, Name.of(inode, name), value));
        }

        void ancestors(long id) {
            long current = id;
            while (current > 1) {
                Inode directory =
                        NamesTables.INODES.get(whole, new InodeId(current)).orElse(Inode.getDefaultInstance());
                inode(current);
                current = directory.getParent();
            }
            inode(InodeId.ROOT.value());
        }
    }
}
