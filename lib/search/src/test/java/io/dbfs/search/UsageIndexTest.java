package io.dbfs.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateView;
import io.dbfs.machine.changes.ChangeLogReader;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.QuotaTable;
import io.dbfs.proto.ConfirmReleasedCommand;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.DeleteOrphansCommand;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.LinkOperation;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.proto.RemoveDirectoryOperation;
import io.dbfs.proto.RenameOperation;
import io.dbfs.proto.SetIdentityOperation;
import io.dbfs.proto.StampedNameOperation;
import io.dbfs.proto.UnlinkOperation;
import io.dbfs.proto.UsageTotals;
import io.dbfs.testing.Seeds;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The totals under random operations, whose changes are indexed late, out of order, and again after a crash. */
final class UsageIndexTest {
    private static final int OWNERS = 3;

    private final SplittableRandom random = new SplittableRandom(Seeds.ofRun());
    private final LocalGroup names = new LocalGroup(
            new SupernodeMachine(), new MemoryKvStore(), InstantSource.fixed(Instant.EPOCH.plusSeconds(1)));
    private final Map<Long, Long> sizes = new HashMap<>();
    private final List<Long> inodes = new ArrayList<>(List.of(1L));
    private final List<Long> directories = new ArrayList<>(List.of(1L));
    private final List<Long> pending = new ArrayList<>(List.of(1L));
    private final MemoryKvStore store = new MemoryKvStore();
    private boolean clusterAnswers = true;
    private final Set<InodeId> open = new HashSet<>();
    private final UsageIndex index = new UsageIndex(names, this::stat, store, open::contains);

    @BeforeEach
    void createRoot() {
        apply(NamesCommand.newBuilder().setConfirmReleased(ConfirmReleasedCommand.getDefaultInstance()));
    }

    @AfterEach
    void close() {
        index.close();
        names.close();
    }

    private Map<Long, FileAttributes> stat(List<Inode> files) {
        return files.stream()
                .filter(file -> clusterAnswers)
                .map(Inode::getId)
                .distinct()
                .collect(Collectors.toMap(
                        id -> id,
                        id -> FileAttributes.newBuilder()
                                .setSize(2 * sizes.getOrDefault(id, 0L))
                                .setAllocatedBytes(sizes.getOrDefault(id, 0L))
                                .build()));
    }

    @Test
    void theTotalsEqualATraversalAndThoseOfARebuild() {
        for (int round = 0; round < 60; round++) {
            List<Long> all = new ArrayList<>();
            for (int step = 0; step < 150; step++) {
                operate();
                if (random.nextInt(10) == 0) {
                    clusterAnswers = random.nextInt(4) > 0;
                    Collections.shuffle(pending, new Random(random.nextLong()));
                    List<Long> some = pending.subList(0, random.nextInt(pending.size() + 1));
                    index.index(List.copyOf(some));
                    all.addAll(some);
                    some.clear();
                }
            }
            clusterAnswers = true;
            // After a crash, changes are read from the logs again.
            index.index(all.subList(0, random.nextInt(all.size() + 1)));
            index.index(pending);
            pending.clear();
            index.index(index.unsized(1, Integer.MAX_VALUE));
            assertEqualsTraversal();
        }
        releaseOrphans();
        index.index(index.outdated());
        List<String> incremental = dump();
        index.clear();
        for (Optional<Long> last = Optional.of(0L); last.isPresent(); ) {
            last = index.indexAfter(last.get());
        }
        assertEquals(
                incremental,
                dump().stream()
                        .filter(line -> !line.contains("fffffffffffffffe"))
                        .toList());
    }

    @Test
    void aDeletedFileIsFreeAtOnceButChargedIfItStaysOpen() {
        long file = create(1, "f", InodeType.REGULAR).getInode().getId();
        sizes.put(file, 100L);
        index.index(List.of(file));
        run(NameOperation.newBuilder()
                .setUnlink(UnlinkOperation.newBuilder().setParent(1).setName(ByteString.copyFromUtf8("f"))));
        index.index(List.of(file));
        assertEquals(List.of(), index.outdated());
        assertEquals(0, usedBytes());

        open.add(new InodeId(file));
        index.index(index.outdated());
        assertEquals(100, usedBytes());
        assertEquals(List.of(), index.outdated());

        releaseOrphans();
        index.index(index.outdated());
        assertEquals(0, usedBytes());
    }

    @Test
    void anOpenFileIsChargedAlthoughItsDirectoryWasRemovedBeforeEitherWasIndexed() {
        long directory = create(1, "d", InodeType.DIRECTORY).getInode().getId();
        long file = create(directory, "f", InodeType.REGULAR).getInode().getId();
        run(NameOperation.newBuilder()
                .setUnlink(UnlinkOperation.newBuilder().setParent(directory).setName(ByteString.copyFromUtf8("f"))));
        run(NameOperation.newBuilder()
                .setRemoveDirectory(
                        RemoveDirectoryOperation.newBuilder().setParent(1).setName(ByteString.copyFromUtf8("d"))));
        sizes.put(file, 100L);
        open.add(new InodeId(file));
        index.index(List.of(directory, file));
        assertEquals(100, usedBytes());
    }

    @Test
    void aFileAmongTheTransfersIsChargedToItsOwnerButNotToItsEarlierDirectory() {
        ByteString name = ByteString.copyFromUtf8("f");
        long file = create(1, "f", InodeType.REGULAR).getInode().getId();
        sizes.put(file, 100L);
        index.index(List.of(file));
        assertEquals(100, usedBytes());

        run(NameOperation.newBuilder()
                .setRename(RenameOperation.newBuilder()
                        .setParent(1)
                        .setName(name)
                        .setNewParent(InodeId.TRANSFERS.value())
                        .setNewName(name)));
        index.index(List.of(file));
        assertEquals(0, usedBytes());
        assertEquals(100, QuotaTable.usedBytes(index.read(usage -> usage.of(QuotaTable.user(0)))));
    }

    @Test
    void aVeryDeepTreeIsCounted() {
        long parent = 1;
        for (int level = 0; level < 20_000; level++) {
            parent = create(parent, "d", InodeType.DIRECTORY).getInode().getId();
        }
        index.index(List.of(parent));
        assertEquals(
                20_000, index.read(usage -> usage.of(QuotaTable.directory(1))).getDirectories());
    }

    private long usedBytes() {
        return QuotaTable.usedBytes(index.read(usage -> usage.of(QuotaTable.directory(1))));
    }

    private void operate() {
        NameOperation.Builder operation = NameOperation.newBuilder();
        switch (random.nextInt(12)) {
            case 0, 1, 2 ->
                create(
                        pick(directories),
                        name().toStringUtf8(),
                        List.of(InodeType.REGULAR, InodeType.DIRECTORY, InodeType.FIFO)
                                .get(random.nextInt(3)));
            case 3 ->
                run(operation.setUnlink(UnlinkOperation.newBuilder()
                        .setParent(pick(directories))
                        .setName(name())));
            case 4 ->
                run(operation.setRemoveDirectory(RemoveDirectoryOperation.newBuilder()
                        .setParent(pick(directories))
                        .setName(name())));
            case 5 ->
                run(operation.setLink(LinkOperation.newBuilder()
                        .setInode(pick(inodes))
                        .setParent(pick(directories))
                        .setName(name())));
            case 6 ->
                run(operation.setSetIdentity(SetIdentityOperation.newBuilder()
                        .setInode(pick(inodes))
                        .setUid(random.nextInt(OWNERS))
                        .setGid(random.nextInt(OWNERS))));
            case 7 -> {
                long file = pick(inodes);
                sizes.put(file, random.nextLong(1000));
                pending.add(file);
            }
            default ->
                run(operation.setRename(RenameOperation.newBuilder()
                        .setParent(pick(directories))
                        .setName(name())
                        .setNewParent(pick(directories))
                        .setNewName(name())
                        .setExchange(random.nextInt(4) == 0)));
        }
    }

    private long pick(List<Long> ids) {
        return random.nextInt(8) == 0 ? 1 : ids.get(Math.max(0, ids.size() - 1 - random.nextInt(25)));
    }

    private ByteString name() {
        return ByteString.copyFromUtf8("n" + random.nextInt(4));
    }

    private NameOutcome create(long parent, String name, InodeType type) {
        NameOutcome outcome = run(NameOperation.newBuilder()
                .setCreate(CreateOperation.newBuilder()
                        .setParent(parent)
                        .setName(ByteString.copyFromUtf8(name))
                        .setType(type)
                        .setExclusive(true)));
        if (outcome.getCreated()) {
            inodes.add(outcome.getInode().getId());
            if (type == InodeType.DIRECTORY) {
                directories.add(outcome.getInode().getId());
            }
        }
        return outcome;
    }

    private NameOutcome run(NameOperation.Builder operation) {
        return apply(NamesCommand.newBuilder()
                .setOperation(StampedNameOperation.newBuilder()
                        .setOperation(operation)
                        .setHomeCluster(1)));
    }

    /** Notes the inodes that the change log names, as the feed does. */
    private NameOutcome apply(NamesCommand.Builder command) {
        long before;
        try (StateView view = names.view(KvStore.NEWEST)) {
            before = view.index();
        }
        NameOutcome outcome = names.propose(
                        Proposal.idempotent(new MessageCommand<>(command.build(), NameOutcome.getDefaultInstance())))
                .join();
        try (StateView view = names.view(KvStore.NEWEST)) {
            ChangeLogReader.of(view).orElseThrow().read(before, (at, changes) -> {
                changes.forEach(change -> pending.add(change.getInode()));
                return true;
            });
        }
        return outcome;
    }

    private void releaseOrphans() {
        apply(NamesCommand.newBuilder()
                .setDeleteOrphans(DeleteOrphansCommand.newBuilder().addAllInodes(inodes)));
    }

    private void assertEqualsTraversal() {
        Map<QuotaSubject, UsageTotals> expected = new HashMap<>();
        try (StateView view = names.view(KvStore.NEWEST)) {
            NamesReader reader = new NamesReader(view);
            charge(reader.inode(InodeId.ROOT).orElseThrow(), List.of(), expected);
            traverse(reader, List.of(1L), new HashSet<>(), expected);
        }
        List<QuotaSubject> subjects =
                new ArrayList<>(directories.stream().map(QuotaTable::directory).toList());
        IntStream.range(0, OWNERS).forEach(id -> subjects.addAll(List.of(QuotaTable.user(id), QuotaTable.group(id))));
        subjects.forEach(subject -> assertEquals(
                expected.getOrDefault(subject, UsageTotals.getDefaultInstance()),
                index.read(usage -> usage.of(subject)),
                subject::toString));
    }

    private void traverse(NamesReader reader, List<Long> path, Set<Long> seen, Map<QuotaSubject, UsageTotals> totals) {
        long directory = path.get(path.size() - 1);
        for (EntryRecord entry : reader.entriesAfter(new InodeId(directory), 0, Integer.MAX_VALUE)) {
            Inode inode = reader.inode(new InodeId(entry.getInode())).orElseThrow();
            if (inode.getParent() == directory && seen.add(inode.getId())) {
                charge(inode, path, totals);
                traverse(
                        reader,
                        Stream.concat(path.stream(), Stream.of(inode.getId())).toList(),
                        seen,
                        totals);
            }
        }
    }

    private void charge(Inode inode, List<Long> path, Map<QuotaSubject, UsageTotals> totals) {
        long size = sizes.getOrDefault(inode.getId(), 0L);
        UsageTotals own = switch (inode.getType()) {
            case REGULAR ->
                UsageTotals.newBuilder()
                        .setFiles(1)
                        .setSizeBytes(2 * size)
                        .setAllocatedBytes(size)
                        .build();
            case DIRECTORY -> UsageTotals.newBuilder().setDirectories(1).build();
            default -> UsageTotals.newBuilder().setOthers(1).build();
        };
        Stream.concat(
                        path.stream().map(QuotaTable::directory),
                        Stream.of(QuotaTable.user(inode.getUid()), QuotaTable.group(inode.getGid())))
                .forEach(subject -> totals.merge(subject, own, (sum, more) -> UsageTables.add(sum, 1, more)));
    }

    /** The records and index entries, without the totals of owners, which also count the directory of uploads. */
    private List<String> dump() {
        List<String> lines = new ArrayList<>();
        for (byte[] prefix : List.of(
                new byte[] {2}, new byte[] {3, 0, 0, 0, 0, 0, 0, 0, 1}, new byte[] {4}, new byte[] {5}, new byte[] {6
                })) {
            store.live()
                    .scan(
                            prefix,
                            prefix,
                            (key, value) -> lines.add(HexFormat.of().formatHex(key) + " "
                                    + HexFormat.of().formatHex(value)));
        }
        return lines;
    }
}
