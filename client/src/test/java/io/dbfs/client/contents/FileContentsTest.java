package io.dbfs.client.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.MirrorVersions;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.takeover.KeptStore;
import org.junit.jupiter.api.Test;

class FileContentsTest {
    private static final InodeId INODE = new InodeId(7);

    private final WriteErrors errors = new UnseenErrors(KeptStore.NONE).of(InodeId.ROOT);
    private final FileContents contents = new FileContents(
            ContentsAttributes.none(INODE),
            new ExtentCache(HeapBudget.ofProcess().evictable(() -> {})),
            errors);

    @Test
    void changesThatAreLostWithAClusterAreReportedOnce() {
        contents.observe(version(10));
        contents.observe(version(MirrorVersions.STEP + 9));
        contents.observe(version(MirrorVersions.STEP + 9));
        assertEquals(1, errors.count());
    }

    @Test
    void anOwnChangeDoesNotHideThatAnEarlierOneIsLost() {
        contents.observe(version(10));
        contents.changed(version(MirrorVersions.STEP + 10));
        assertEquals(1, errors.count());
    }

    @Test
    void afterAFailoverThatLosesNothingThereIsNoError() {
        contents.observe(version(10));
        contents.changed(version(MirrorVersions.STEP + 11));
        contents.observe(version(MirrorVersions.STEP + 12));
        assertEquals(0, errors.count());
    }

    private static ContentsAttributes version(long version) {
        return new ContentsAttributes(INODE, true, 0, version, version, 0, 0, 0, 0, 0, InodeFlags.NONE);
    }
}
