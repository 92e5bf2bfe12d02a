package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.names.LeaseCommands;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The number of requests per operation does not depend on the size of a directory. */
final class LargeDirectoryIT {
    private static final int ENTRIES = LeaseCommands.GRANTED_ENTRIES_MAX + 2_000;

    private TestSystem system;
    private TestMount other;

    @BeforeEach
    void start() throws IOException {
        system = new TestSystem();
        other = system.patientMount().in("large");
    }

    @AfterEach
    void stop() {
        system.close();
    }

    @Test
    void filesAreCreatedAndRemovedUnderALease() throws IOException {
        TestMount holder = holderOfLargeDirectory();

        Map<String, Long> creating = holder.calls(() -> create(holder, "new", 5_000));
        Map<String, Long> removing =
                holder.calls(() -> IntStream.range(0, 5_000).forEach(i -> holder.unlink("old" + i)));

        assertTrue(supernodeCalls(creating) <= 200, creating.toString());
        assertTrue(supernodeCalls(removing) <= 50, removing.toString());
        TestMount.assertErrno(Errno.EEXIST, () -> holder.link("new0", "old" + (ENTRIES - 1)));
        TestMount.assertErrno(Errno.ENOENT, () -> holder.unlink("old0"));
        assertEquals(ENTRIES, holder.list().size());
        assertEquals(holder.list(), other.list());
    }

    @Test
    void anotherMountSeesChangesOfFilesThatItCachedBeforeTheGrant() throws IOException {
        TestMount holder = holderOfLargeDirectory();
        TestMount.Fd cached = other.open("old7", 0);
        other.stat(cached);
        awaitLease(holder);

        holder.rename("old7", "renamed");
        holder.change(holder.open("renamed", 0), AttributeChange.NONE.withUid(5));

        Await.until(
                "the other mount sees the new owner", () -> other.stat(cached).uid() == 5);
        TestMount.assertErrno(Errno.ENOENT, () -> other.stat("old7"));
    }

    @Test
    void aDirectoryIsFilledAndListedBeyondWhatTheMountKeeps() throws IOException {
        int entries = 100_000;
        TestMount holder = system.leasingMount().in("large");

        Map<String, Long> creating = holder.calls(() -> create(holder, "old", entries));
        holder.fileSystem.sync(Caller.ROOT);
        Map<String, Long> listed = other.list();

        assertTrue(supernodeCalls(creating) <= entries / 50, creating.toString());
        assertEquals(entries, listed.size());
        Map<String, Long> lookups =
                other.calls(() -> IntStream.range(entries - 20_000, entries).forEach(i -> other.stat("old" + i)));
        assertEquals(0, supernodeCalls(lookups), "the newest entries stay in a full cache: " + lookups);
    }

    /** A mount that has the lease of a directory that another mount has filled. */
    private TestMount holderOfLargeDirectory() throws IOException {
        TestMount filler = system.leasingMount().in("large");
        create(filler, "old", ENTRIES);
        other.list();
        TestMount holder = system.leasingMount().in("large");
        awaitLease(holder);
        return holder;
    }

    private static void awaitLease(TestMount holder) {
        Await.until(
                "the lease is granted",
                () -> holder.calls(() -> {
                            holder.close(holder.create("warm"));
                            holder.unlink("warm");
                        })
                        .isEmpty());
    }

    /** Looks each name up first, as the kernel does. */
    private static void create(TestMount mount, String prefix, int count) {
        for (int i = 0; i < count; i++) {
            String name = prefix + i;
            TestMount.assertErrno(Errno.ENOENT, () -> mount.stat(name));
            mount.close(mount.create(name));
        }
    }

    private static long supernodeCalls(Map<String, Long> calls) {
        return calls.entrySet().stream()
                .filter(call -> call.getKey().matches("(Names|Leases)/.*"))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }
}
