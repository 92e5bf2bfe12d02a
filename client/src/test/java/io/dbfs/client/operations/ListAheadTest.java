package io.dbfs.client.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.model.DirectoryEntry;
import io.dbfs.client.model.DirectoryPage;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The tree has ten directories in each directory: those of {@code n} are {@code 10n} to {@code 10n + 9}. */
final class ListAheadTest {
    private static final long LEAVES_FROM = 1000;

    private long nanos = 7;
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final List<Long> fetched = new ArrayList<>();
    private final List<Long> missed = new ArrayList<>();
    private boolean fails;
    private final ListAhead ahead = new ListAhead(this::load, tasks::add, () -> nanos);

    private DirectoryPage load(Caller caller, InodeId directory, long after) {
        if (fails) {
            throw new FsException(Errno.EACCES);
        }
        fetched.add(directory.value() + after);
        return page(directory.value());
    }

    private static DirectoryPage page(long directory) {
        List<DirectoryEntry> entries = LongStream.range(0, directory < LEAVES_FROM ? 10 : 0)
                .mapToObj(i -> new DirectoryEntry(
                        Name.of("d" + i), new InodeId(10 * directory + i), InodeType.DIRECTORY, 3 + i))
                .toList();
        return new DirectoryPage(InodeId.ROOT, entries, List.of(), true, 0);
    }

    private void list(long directory) {
        ahead.await(new InodeId(directory), 0);
        if (!fetched.contains(directory)) {
            missed.add(directory);
        }
        ahead.listed(Caller.ROOT, new InodeId(directory), page(directory));
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private void walk(long directory) {
        list(directory);
        page(directory).entries().forEach(entry -> walk(entry.inode().value()));
    }

    @Test
    void aWalkFindsNearlyAllDirectoriesFetchedAndNoneTwice() {
        walk(1);

        assertTrue(missed.size() <= 20, missed::toString);
        assertEquals(1111, missed.size() + fetched.size());
    }

    @Test
    void aPersonWhoBrowsesCausesNoRequest() {
        for (long directory : new long[] {1, 10, 100, 101, 102, 11, 110, 12}) {
            nanos += ListAhead.PAUSE_NANOS + 1;
            list(directory);
        }
        assertEquals(List.of(), fetched);
    }

    @Test
    void aWalkThatPrunesWastesInProportionToItsOwnWork() {
        list(1);
        LongStream.range(10, 20).forEach(this::list);

        assertTrue(fetched.size() <= 10 * ListAhead.CREDITS_PER_DESCENT, fetched::toString);
    }

    @Test
    void failuresAreLeftToTheProgramsOwnRequests() {
        fails = true;
        walk(1);
        assertEquals(1111, missed.size());
    }

    @Test
    void theNextPageIsFetchedOnce() {
        ahead.continues(Caller.ROOT, new InodeId(500), page(500));
        ahead.continues(Caller.ROOT, new InodeId(500), page(500));
        tasks.forEach(Runnable::run);

        assertEquals(List.of(500L + 12), fetched);
    }
}
