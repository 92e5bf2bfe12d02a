package io.dbfs.client;

import static io.dbfs.client.TestMount.assertErrno;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Open files, open directories and locks stay within the memory budget of the process. */
final class MountBudgetTest {
    private static final long RESERVED_BYTES = 64 << 10;
    private static final long CACHED_BYTES = 512 << 10;
    private static final int FILES_OF_ONE_USER = 28;
    private static final Caller ALICE = new Caller(1001, 1001, 1);
    private static final Caller BOB = new Caller(1002, 1002, 2);

    private final HeapBudget budget = new HeapBudget(RESERVED_BYTES, CACHED_BYTES);
    private TestSystem system;
    private TestMount mount;
    private FileSystem fileSystem;

    @BeforeEach
    void start() throws IOException {
        system = new TestSystem();
        system.useBudget(budget);
        mount = system.patientMount();
        fileSystem = mount.fileSystem;
    }

    @AfterEach
    void stop() {
        system.close();
    }

    @Test
    void aUserWithTooManyOpenFilesIsRefusedWithoutEffectAndOthersGoOn() {
        mount.put("file", new byte[3]);
        InodeId file = mount.inode("file");
        assertErrno(Errno.EISDIR, () -> open(ALICE, InodeId.ROOT));
        List<Fd> open = new ArrayList<>();
        for (int i = 0; i < FILES_OF_ONE_USER; i++) {
            open.add(open(ALICE, file));
        }

        assertErrno(Errno.ENFILE, () -> fileSystem.open(ALICE, file, TestMount.READ_WRITE | TestMount.TRUNCATE));
        assertErrno(Errno.ENFILE, () -> fileSystem.create(ALICE, InodeId.ROOT, Name.of("new"), 0644, 0));
        assertErrno(Errno.ENFILE, () -> fileSystem.openDirectory(ALICE, InodeId.ROOT));
        assertErrno(Errno.ENOLCK, () -> lock(open.get(0)));
        assertErrno(Errno.ENOENT, () -> mount.stat("new"));
        assertEquals(3, mount.stat("file").sizeBytes());

        Fd other = open(BOB, file);
        lock(other);
        mount.close(other);
        open.forEach(mount::close);
        assertEquals(0, budget.reservedBytes());
        assertEquals(0, budget.cachedBytes());
    }

    @Test
    void theInlineBytesOfOpenFilesAreEvictedAndFetchedAgain() {
        List<Fd> open = new ArrayList<>();
        for (int i = 0; i < 24; i++) {
            Fd fd = mount.create("file" + i);
            mount.write(fd, 0, filled(i));
            mount.fsync(fd);
            open.add(fd);
            assertCachedWithinLimit();
        }
        for (int i = 0; i < open.size(); i++) {
            assertArrayEquals(filled(i), mount.read(open.get(i), 0, 1 << 16));
            assertCachedWithinLimit();
        }
    }

    @Test
    void aListingContinuesAfterItsPageWasEvicted() {
        List<String> names = new ArrayList<>(List.of(".", ".."));
        for (int i = 0; i < 40; i++) {
            names.add("x".repeat(250) + i);
            mount.in(names.get(names.size() - 1));
        }
        List<OpenListing> listings = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            listings.add(new OpenListing());
            listings.get(i).readUpTo(5);
            assertCachedWithinLimit();
        }
        for (OpenListing listing : listings) {
            listing.readUpTo(Integer.MAX_VALUE);
            assertEquals(names, listing.names);
            fileSystem.releaseDirectory(InodeId.ROOT, listing.handle);
        }
        assertEquals(0, budget.cachedBytes());
    }

    @Test
    void oneReadCanSpanMoreExtentsThanTheCacheHolds() {
        byte[] expected = new byte[2 * 6_000 - 1];
        Fd fd = mount.create("fragmented");
        for (int at = 0; at < expected.length; at += 2) {
            expected[at] = (byte) (at | 1);
            mount.write(fd, at, new byte[] {expected[at]});
        }
        mount.close(fd);

        assertArrayEquals(expected, mount.get("fragmented"));
    }

    @Test
    void tinyScatteredWritesAreCommittedWhenTheirExtentsFillTheWriteBuffer() {
        TestMount small = system.smallMount(MountConfig.BUFFER_BYTES_MIN);
        List<Fd> open = List.of(small.create("a"), small.create("b"));

        // These writes fill neither a batch nor, with their bytes alone, the buffer.
        for (Fd fd : open) {
            for (int i = 0; i < 4_500; i++) {
                small.write(fd, 2L * i, new byte[1]);
            }
        }

        assertTrue(system.patientMount().stat("a").sizeBytes() > 0);
        open.forEach(small::close);
    }

    private void assertCachedWithinLimit() {
        long bytes = budget.cachedBytes();
        assertTrue(bytes > 0 && bytes <= CACHED_BYTES, bytes + " bytes");
    }

    private static byte[] filled(int value) {
        byte[] bytes = new byte[30_000];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }

    private Fd open(Caller caller, InodeId file) {
        return new Fd(file, fileSystem.open(caller, file, 0).handle());
    }

    private void lock(Fd fd) {
        FileSystem.LockOwner owner = new FileSystem.LockOwner(fd.inode(), fd.handle(), 1);
        fileSystem
                .lock(owner, new FileSystem.Lock(true, false, 0, Long.MAX_VALUE, 1), false)
                .ask(Caller.ROOT)
                .join();
    }

    private final class OpenListing {
        private final HandleId handle = fileSystem.openDirectory(ALICE, InodeId.ROOT);
        private final List<String> names = new ArrayList<>();
        private long cookie;

        void readUpTo(int count) {
            fileSystem.readDirectory(ALICE, InodeId.ROOT, handle, cookie, (name, inode, type, next, entry) -> {
                if (names.size() == count) {
                    return false;
                }
                cookie = next;
                return names.add(new String(name, StandardCharsets.UTF_8));
            });
        }
    }
}
