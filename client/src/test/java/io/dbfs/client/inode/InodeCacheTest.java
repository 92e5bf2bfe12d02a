package io.dbfs.client.inode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.dbfs.client.coherence.CacheValidity;
import io.dbfs.client.coherence.InvalidationTable;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.StoragePolicy;
import io.dbfs.common.ClusterId;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replies to concurrent requests arrive in any order. */
final class InodeCacheTest {
    private static final InodeId FILE = new InodeId(2);
    private static final ClusterId HOME = new ClusterId(1);

    private final InvalidationTable names = new InvalidationTable(() -> 0L);
    private final InvalidationTable contents = new InvalidationTable(() -> 0L);
    private final InodeCache cache = new InodeCache(
            new CacheValidity(() -> 0L, Duration.ofHours(1), Duration.ofHours(1), names, cluster -> contents));

    private static Identity identity(int mode, long atime, long ctime) {
        return new Identity(
                FILE,
                InodeType.REGULAR,
                mode,
                0,
                0,
                1,
                0,
                0,
                atime,
                0,
                ctime,
                0,
                0,
                HOME,
                false,
                false,
                InodeFlags.NONE,
                null,
                StoragePolicy.DEFAULT);
    }

    private static ContentsAttributes contents(long mtime, long ctime) {
        return new ContentsAttributes(FILE, true, 1, 1, 1, 0, mtime, ctime, 1, 0, InodeFlags.NONE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void differentIdentitiesWithTheSameCtimeAreFetchedAgain(boolean newerArrivesFirst) {
        Identity older = identity(0644, 0, 5);
        Identity newer = identity(0600, 0, 5);
        long newerStamp = cache.stamp();
        names.changed(InvalidationTable.listingKey(InodeId.ROOT));
        long olderStamp = cache.stamp();
        if (newerArrivesFirst) {
            cache.update(newer, newerStamp);
        }
        cache.update(older, olderStamp);
        if (!newerArrivesFirst) {
            cache.update(newer, newerStamp);
        }
        assertNull(cache.identity(FILE));

        cache.update(newer, cache.stamp());
        cache.update(newer, cache.stamp());
        assertEquals(newer, cache.identity(FILE));
    }

    @Test
    void anIdentityStaysValidIfTheOrderIsKnownOrOnlyItsAtimeDiffers() {
        cache.update(identity(0600, 0, 6), 0);
        cache.update(identity(0644, 0, 5), 0);
        cache.update(identity(0600, 9, 6), 0);
        assertEquals(identity(0600, 9, 6), cache.identity(FILE));
    }

    @ParameterizedTest
    @ValueSource(longs = {4, 5})
    void aLateReplyDoesNotUndoAChangeOfTheModificationTime(long olderCtime) {
        cache.update(identity(0644, 0, 1), 0);
        cache.update(contents(2, 5), 0);
        cache.update(contents(1, olderCtime), 0);
        assertNull(cache.contents(FILE));

        cache.update(contents(2, 5), cache.stamp(HOME));
        cache.update(contents(2, 5), cache.stamp(HOME));
        assertEquals(contents(2, 5), cache.contents(FILE));
    }

    @Test
    void successiveChangesOfTheModificationTimeStayValid() {
        cache.update(identity(0644, 0, 1), 0);
        cache.update(contents(2, 5), 0);
        cache.update(contents(1, 6), 0);
        assertEquals(contents(1, 6), cache.contents(FILE));
    }
}
