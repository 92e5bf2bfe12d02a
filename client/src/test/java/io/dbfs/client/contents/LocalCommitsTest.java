package io.dbfs.client.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.client.coherence.KernelPages;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.common.ClusterId;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.MirrorVersions;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.takeover.KeptStore;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** After a failover, the first reply has the known version plus one step. Whether a change was lost depends on the command. */
final class LocalCommitsTest {
    private static final InodeId INODE = new InodeId(7);
    private static final ContentsAttributes AT_MIRROR = version(MirrorVersions.STEP + 10);

    private final WriteErrors errors = new UnseenErrors(KeptStore.NONE).of(INODE);
    private final FileContents contents = new FileContents(
            ContentsAttributes.none(INODE),
            new ExtentCache(HeapBudget.ofProcess().evictable(() -> {})),
            errors);

    @SuppressWarnings("NullAway") // Commands without data use neither buffers nor limits.
    private final LocalCommits commits =
            new LocalCommits(new Object(), contents, errors, INODE, null, null, new KernelPages(), new NoCache());

    @BeforeEach
    void open() {
        contents.observe(version(10));
    }

    @Test
    void commandsThatCreateNoVersionReportNoLoss() {
        commits.unchanged(AT_MIRROR, 0);
        assertEquals(0, errors.count());
    }

    @Test
    void aTruncationThatKeepsTheSizeReportsNoLoss() {
        commits.sizeSet(outcome(Optional.of(false)), 0);
        assertEquals(0, errors.count());
    }

    @Test
    void aTruncationThatCreatedTheVersionReportsALoss() {
        commits.sizeSet(outcome(Optional.of(true)), 0);
        assertEquals(1, errors.count());
    }

    @Test
    void aTruncationBeforeFinalizationReportsAPossibleLoss() {
        commits.sizeSet(outcome(Optional.empty()), 0);
        assertEquals(1, errors.count());
    }

    private static ContentsOutcome outcome(Optional<Boolean> resized) {
        return new ContentsOutcome(AT_MIRROR, 0, 0, false, List.of(), false, false, false, resized);
    }

    private static ContentsAttributes version(long version) {
        return new ContentsAttributes(INODE, true, 100, version, version, 0, 0, 0, 0, 0, InodeFlags.NONE);
    }

    private static final class NoCache implements ContentsCache {
        @Override
        public long stamp(ClusterId cluster) {
            return 0;
        }

        @Override
        public void update(ContentsAttributes received, long stamp) {}
    }
}
