package io.dbfs.backup.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class DeferredAttributesTest {
    private static final InodeId FILE = InodeId.of(100);
    private static final AttributeChange MODE = AttributeChange.NONE.withMode(04755);

    private final List<AttributeChange> written = new CopyOnWriteArrayList<>();

    private static Attributes stored(InodeId inode) {
        return new Attributes(inode, InodeType.REGULAR, 0600, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0);
    }

    @Test
    void consecutiveChangesOfAFileAreOneRequest() {
        try (DeferredAttributes attributes =
                new DeferredAttributes(DeferredAttributesTest::stored, (inode, change) -> written.add(change))) {
            attributes.add(FILE, AttributeChange.NONE.withUid(7).withGid(8).withMode(0600));
            attributes.add(
                    FILE, AttributeChange.NONE.withAtime(TimeChange.to(1)).withMtime(TimeChange.to(2)));
            attributes.add(FILE, MODE);
            attributes.await(FILE);
            assertEquals(
                    List.of(MODE.withUid(7)
                            .withGid(8)
                            .withAtime(TimeChange.to(1))
                            .withMtime(TimeChange.to(2))),
                    written);
        }
    }

    @Test
    void theChangesOfAFileKeepTheirOrder() {
        List<AttributeChange> changes =
                IntStream.range(0, 500).mapToObj(AttributeChange.NONE::withUid).toList();
        try (DeferredAttributes attributes = new DeferredAttributes(DeferredAttributesTest::stored, (inode, change) -> {
            if (inode.equals(FILE)) {
                written.add(change);
            }
        })) {
            for (AttributeChange change : changes) {
                attributes.add(FILE, change);
                attributes.add(InodeId.of(200L + change.uid().orElseThrow()), MODE);
            }
            attributes.awaitAll();
        }
        assertEquals(changes, written);
    }

    @Test
    void differentFilesAreChangedConcurrently() {
        Phaser commit = new Phaser(DeferredAttributes.IN_FLIGHT_MAX);
        try (DeferredAttributes attributes = new DeferredAttributes(
                DeferredAttributesTest::stored, (inode, change) -> commit.arriveAndAwaitAdvance())) {
            for (long file = 0; file < 3L * DeferredAttributes.IN_FLIGHT_MAX; file++) {
                attributes.add(InodeId.of(100 + file), MODE);
            }
            attributes.awaitAll();
        }
        assertEquals(3, commit.getPhase());
    }

    @Test
    void aFailureIsReportedAgainAtTheEnd() {
        FsException failure = new FsException(Errno.EDQUOT);
        try (DeferredAttributes attributes = new DeferredAttributes(DeferredAttributesTest::stored, (inode, change) -> {
            throw failure;
        })) {
            attributes.add(FILE, MODE);
            assertSame(failure, assertThrows(FsException.class, () -> attributes.await(FILE)));
            assertSame(failure, assertThrows(FsException.class, attributes::awaitAll));
        }
    }
}
