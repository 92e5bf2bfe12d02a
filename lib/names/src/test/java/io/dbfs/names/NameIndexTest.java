package io.dbfs.names;

import static io.dbfs.names.NamesFixture.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.IndexedNames.NamedInode;
import io.dbfs.names.state.NamesTables.Link;
import io.dbfs.proto.IndexNamesCommand;
import io.dbfs.proto.IndexNamesOutcome;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameIndexRecord;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.SetIdentityOperation;
import io.dbfs.testing.Seeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The index of names by owner says after every operation what a walk of all directories says. */
final class NameIndexTest {
    private static final int STEPS = 4000;
    private static final int OLD_STEPS = 600;
    private static final int UPGRADES = 10;
    private static final int PAGE = 3;
    private static final long TRANSFERS = InodeId.TRANSFERS.value();

    @Test
    void theIndexSaysWhatAWalkSays() {
        long seed = seed();
        SplittableRandom random = new SplittableRandom(seed);
        try (NamesFixture names = new NamesFixture()) {
            assertTrue(progress(names).getComplete(), "a new namespace has nothing to index");
            Steps steps = new Steps(names, random);
            for (int step = 0; step < STEPS; step++) {
                String what = steps.next();
                assertIndexed(names, "seed " + seed + " step " + step + ": " + what);
            }
        }
    }

    @Test
    void anUpgradeFromLevel1KeepsTheIndex() {
        try (NamesFixture names = new NamesFixture(FeatureLevel.LOCAL_DECISIONS)) {
            Steps steps = new Steps(names, new SplittableRandom(seed()));
            for (int step = 0; step < OLD_STEPS; step++) {
                var _ = steps.next();
            }
            names.raiseFeatureLevel();
            assertTrue(progress(names).getComplete());
            assertIndexed(names, "after the upgrade");
        }
    }

    @Test
    void namesOfAnEarlierReleaseAreIndexedWhileTheyChange() {
        long seed = seed();
        SplittableRandom random = new SplittableRandom(seed);
        for (int upgrade = 0; upgrade < UPGRADES; upgrade++) {
            try (NamesFixture names = new NamesFixture(FeatureLevel.FIRST)) {
                Steps steps = new Steps(names, random);
                for (int step = 0; step < OLD_STEPS; step++) {
                    var _ = steps.next();
                }
                assertEquals(List.of(), indexKeys(names), "level 0 knows no index");
                names.raiseFeatureLevel();
                assertFalse(progress(names).getComplete());
                for (int step = 0; !progress(names).getComplete(); step++) {
                    String what = random.nextInt(4) == 0 ? extend(names, random.nextInt(1, 4)) : steps.next();
                    assertPartlyIndexed(names, "seed " + seed + " step " + step + ": " + what);
                }
                List<String> complete = names.dump();
                extend(names, 5);
                assertEquals(complete, names.dump(), "another command changes nothing");
                for (int step = 0; step < OLD_STEPS; step++) {
                    String what = steps.next();
                    assertIndexed(names, "seed " + seed + " complete, step " + step + ": " + what);
                }
            }
        }
    }

    @Test
    void aFileWithOneNameCostsOneKeyOfTheIndex() {
        try (NamesFixture names = new NamesFixture()) {
            long file = names.file(NamesFixture.ROOT, "a");
            assertEquals(1, indexKeys(names).size());
            names.rename(NamesFixture.ROOT, "a", NamesFixture.ROOT, "b");
            assertEquals(1, indexKeys(names).size());
            names.link(file, NamesFixture.ROOT, "c");
            assertEquals(2, indexKeys(names).size());
            names.unlink(NamesFixture.ROOT, "b");
            assertEquals(1, indexKeys(names).size());
            names.unlink(NamesFixture.ROOT, "c");
            assertEquals(List.of(), indexKeys(names));
        }
    }

    private static long seed() {
        long seed = Seeds.ofRun();
        System.out.println("seed " + seed);
        return seed;
    }

    private static NameIndexRecord progress(NamesFixture names) {
        return names.read(reader -> reader.index().progress());
    }

    private static String extend(NamesFixture names, int entries) {
        names.apply(
                NamesCommand.newBuilder()
                        .setIndexNames(IndexNamesCommand.newBuilder().setNames(entries)),
                IndexNamesOutcome.class);
        return "index " + entries;
    }

    private static void assertIndexed(NamesFixture names, String where) {
        Set<String> walked = new TreeSet<>();
        Set<Integer> owners = new HashSet<>();
        for (Walked name : walk(names)) {
            walked.add(name.text());
            owners.add(name.inode.getUid());
        }
        assertEquals(walked, indexed(names, owners), where);
        assertEquals(walked.size(), indexKeys(names).size(), () -> where + ": a key for each name, and none left over");
    }

    /** All names before the position of the index are found, and nothing that does not exist. */
    private static void assertPartlyIndexed(NamesFixture names, String where) {
        NameIndexRecord progress = progress(names);
        Set<String> walked = new TreeSet<>();
        Set<String> passed = new TreeSet<>();
        Set<Integer> owners = new HashSet<>();
        for (Walked name : walk(names)) {
            walked.add(name.text());
            owners.add(name.inode.getUid());
            if (progress.getComplete() || name.isAtOrBefore(progress)) {
                passed.add(name.text());
            }
        }
        Set<String> indexed = indexed(names, owners);
        assertTrue(indexed.containsAll(passed), () -> where + ": " + passed + " in " + indexed);
        assertTrue(walked.containsAll(indexed), () -> where + ": " + indexed + " in " + walked);
    }

    private static List<Walked> walk(NamesFixture names) {
        return names.read(reader -> {
            List<Walked> all = new ArrayList<>();
            reader.entries((directory, name, inode) -> {
                if (directory.value() != TRANSFERS) {
                    all.add(new Walked(directory.value(), name, names.inode(inode.value())));
                }
                return true;
            });
            return all;
        });
    }

    private static Set<String> indexed(NamesFixture names, Set<Integer> owners) {
        Set<String> indexed = new TreeSet<>();
        for (int owner : owners) {
            Link after = new Link(0, 0, 0);
            for (boolean more = true; more; ) {
                Link last = after;
                List<NamedInode> page = names.read(reader -> reader.index().ownedAfter(owner, last, PAGE));
                for (NamedInode name : page) {
                    assertEquals(owner, name.inode().getUid());
                    assertTrue(
                            indexed.add(new Walked(name.link().directory(), name.name(), name.inode()).text()),
                            "listed twice");
                    after = name.link();
                }
                more = page.size() == PAGE;
            }
        }
        return indexed;
    }

    /** The keys of NamesTables.OWNED and LINKS. */
    private static List<String> indexKeys(NamesFixture names) {
        return names.dump().stream()
                .filter(line -> line.startsWith("0c") || line.startsWith("0d"))
                .toList();
    }

    private record Walked(long directory, ByteString name, Inode inode) {
        String text() {
            return inode.getId() + " of " + inode.getUid() + " in " + directory + ": " + name.toStringUtf8();
        }

        boolean isAtOrBefore(NameIndexRecord progress) {
            int order = Long.compareUnsigned(directory, progress.getDirectory());
            return order < 0
                    || (order == 0
                            && ByteString.unsignedLexicographicalComparator().compare(name, progress.getName()) <= 0);
        }
    }

    /** Random operations, among them all that give an inode a name or take it. */
    private static final class Steps {
        private final NamesFixture names;
        private final SplittableRandom random;
        private final RandomOperations operations;
        private final long session;
        private final List<Long> files = new ArrayList<>();

        Steps(NamesFixture names, SplittableRandom random) {
            this.names = names;
            this.random = random;
            this.operations = new RandomOperations(random);
            this.session = names.openSession();
        }

        String next() {
            names.actAs(random.nextInt(-2, 3), 0);
            return switch (random.nextInt(12)) {
                case 0 -> unnamed();
                case 1 -> transfer();
                case 2 -> {
                    String from = name();
                    String to = name();
                    operations.add(names.renameLeavingWhiteout(1, from, 1, to, false));
                    yield "whiteout " + from + " " + to;
                }
                case 3 -> changeOwner();
                default -> {
                    NameOperation.Builder operation = operations.next();
                    add(names.run(operation));
                    yield operation.toString();
                }
            };
        }

        private void add(NameOutcome outcome) {
            operations.add(outcome);
            if (outcome.getCreated() && outcome.getInode().getType() != InodeType.DIRECTORY) {
                files.add(outcome.getInode().getId());
            }
        }

        private String unnamed() {
            NameOutcome made = names.createUnnamed(session, 1, random.nextBoolean());
            add(made);
            if (random.nextBoolean()) {
                names.link(made.getInode().getId(), 1, name());
            }
            return "unnamed " + made.getInode().getId();
        }

        /** An upload waits under a name that does not count, and then gets one that does. */
        private String transfer() {
            String waiting = name();
            String name = name();
            switch (random.nextInt(4)) {
                case 0 -> names.link(file(), TRANSFERS, waiting);
                case 1 -> names.rename(TRANSFERS, waiting, 1, name);
                case 2 -> names.rename(1, name, TRANSFERS, waiting, false, random.nextBoolean());
                default -> names.unlink(TRANSFERS, waiting);
            }
            return "transfer " + waiting + " " + name;
        }

        private String changeOwner() {
            long inode = file();
            int uid = random.nextInt(-2, 3);
            names.run(NameOperation.newBuilder()
                    .setSetIdentity(
                            SetIdentityOperation.newBuilder().setInode(inode).setUid(uid)));
            return "owner of " + inode + ": " + uid;
        }

        private long file() {
            return files.isEmpty() ? 1 : files.get(random.nextInt(Math.max(0, files.size() - 20), files.size()));
        }

        private String name() {
            return bytes("abcde".substring(random.nextInt(5)).substring(0, 1)).toStringUtf8();
        }
    }
}
