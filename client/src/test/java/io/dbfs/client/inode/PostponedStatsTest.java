package io.dbfs.client.inode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.model.Identity;
import io.dbfs.client.model.StoragePolicy;
import io.dbfs.common.ClusterId;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PostponedStatsTest {
    private static final int FILES = 10;

    private long nowNanos;
    private final PostponedStats postponed = new PostponedStats(() -> nowNanos);

    private static InodeId directory(int number) {
        return new InodeId(100L * (number + 1));
    }

    private static List<Identity> files(int number) {
        return IntStream.rangeClosed(1, FILES)
                .mapToObj(file -> new Identity(
                        new InodeId(100L * (number + 1) + file),
                        InodeType.REGULAR,
                        0644,
                        0,
                        0,
                        1,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        new ClusterId(1),
                        /* hasXattrs= */ false,
                        /* hasCapability= */ false,
                        InodeFlags.NONE,
                        directory(number),
                        StoragePolicy.DEFAULT))
                .toList();
    }

    @Test
    void theMostRecentListingsOfALargeTraversalAreKept() {
        IntStream.range(0, 20_000).forEach(number -> assertTrue(postponed.tryAdd(directory(number), files(number))));

        for (int number = 19_000; number < 20_000; number++) {
            assertEquals(FILES, postponed.take(files(number).get(0)).size());
        }
        assertEquals(List.of(), postponed.take(files(0).get(0)));
    }

    @Test
    void aListingIsReturnedOnceAndItsUseSuspendsTheOmission() {
        postponed.tryAdd(directory(0), files(0));

        assertEquals(FILES, postponed.take(files(0).get(0)).size());
        assertEquals(List.of(), postponed.take(files(0).get(1)));
        assertFalse(postponed.tryAdd(directory(1), files(1)));
        nowNanos += TimeUnit.MINUTES.toNanos(1);
        assertTrue(postponed.tryAdd(directory(1), files(1)));
    }
}
