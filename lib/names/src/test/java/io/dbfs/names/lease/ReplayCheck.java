package io.dbfs.names.lease;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesTables;
import io.dbfs.proto.DecidedOperation;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.JournalBatch;
import io.dbfs.proto.JournalState;
import io.dbfs.proto.RecoveryDirectory;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks one commit of a replay: it takes no name from an inode that the program has not seen there, and loses no new inode. */
final class ReplayCheck {
    private final ModelNames names;
    private final JournalBatch batch;
    private final JournalState before;
    private final Map<NamesTables.Name, Long> entriesBefore;

    /** To be called before the commit. */
    ReplayCheck(ModelNames names, JournalBatch batch, JournalState before) {
        this.names = names;
        this.batch = batch;
        this.before = before;
        entriesBefore = names.entries();
    }

    void verify(JournalState after, Set<Long> contents) {
        Set<Long> moved = new HashSet<>();
        Set<Long> deleted = new HashSet<>();
        for (long number = before.getApplied(); number < after.getApplied(); number++) {
            DecidedOperation decided =
                    batch.getEntries((int) (number - batch.getAfter())).getDecided();
            (decided.getOperation().hasRename() ? moved : deleted).add(decided.getSource());
            (decided.getOperation().getRename().getExchange() ? moved : deleted).add(decided.getTarget());
        }
        Map<NamesTables.Name, Long> entries = names.entries();
        entriesBefore.forEach((name, inode) -> assertTrue(
                inode.equals(entries.get(name))
                        || deleted.contains(inode)
                        || (moved.contains(inode) && entries.containsValue(inode))
                        || isRecoveryDirectory(name, inode),
                () -> "a replay has taken " + name + " from inode " + inode));
        for (long id = before.getNextInode(); id < after.getNextInode(); id++) {
            assertTrue(entries.containsValue(id) || deleted.contains(id), "a new inode has no name");
            boolean isFile = names.reader()
                    .inode(new InodeId(id))
                    .filter(inode -> inode.getType() == InodeType.REGULAR)
                    .isPresent();
            assertTrue(!isFile || contents.contains(id), "a name without contents");
        }
    }

    /** These are removed when they become empty. */
    private boolean isRecoveryDirectory(NamesTables.Name name, long inode) {
        return before.getRecoveryDirectoriesList().stream()
                .map(RecoveryDirectory::getInode)
                .anyMatch(directory -> directory == inode || directory == name.inode());
    }
}
