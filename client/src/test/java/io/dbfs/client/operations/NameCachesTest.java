package io.dbfs.client.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.dbfs.client.coherence.CacheValidity;
import io.dbfs.client.coherence.ChangeReader;
import io.dbfs.client.coherence.InvalidationTable;
import io.dbfs.client.coherence.KernelNotices;
import io.dbfs.client.coherence.NameNotices;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.inode.AtimePolicy;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.inode.EofPageGuard;
import io.dbfs.client.inode.InodeCache;
import io.dbfs.client.inode.OpenFiles;
import io.dbfs.client.model.DirectoryEntry;
import io.dbfs.client.model.DirectoryPage;
import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.Invalidations;
import io.dbfs.client.model.NameCommand;
import io.dbfs.client.model.NameOutcome;
import io.dbfs.client.model.StoragePolicy;
import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.AccessTimes;
import io.dbfs.common.fs.FileSystem.RenameMode;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Content of the caches after each command, without further requests. */
final class NameCachesTest {
    private static final Identity DIRECTORY = inode(2, InodeType.DIRECTORY);
    private static final Identity FILE = inode(3, InodeType.REGULAR);
    private static final EntryName ENTRY = new EntryName(DIRECTORY.inode(), Name.of("entry"));
    private static final EntryName OTHER = new EntryName(DIRECTORY.inode(), Name.of("other"));

    private final InvalidationTable table = new InvalidationTable(() -> 0L);
    private final CacheValidity validity =
            new CacheValidity(() -> 0L, Duration.ofHours(1), Duration.ofHours(1), table, cluster -> table);
    private final NamesClient server = (NamesClient) Proxy.newProxyInstance(
            NamesClient.class.getClassLoader(), new Class<?>[] {NamesClient.class}, (proxy, method, arguments) -> {
                throw new AssertionError("request: " + method.getName());
            });
    private final KernelNotices notices = new KernelNotices(Runnable::run, Runnable::run, () -> 0L);
    private final AttributeService attributes = new AttributeService(
            server,
            cluster -> {
                throw new AssertionError("request to " + cluster);
            },
            new InodeCache(validity),
            new OpenFiles(),
            new EofPageGuard(notices, () -> 0L),
            notices.linkRemovals(),
            InstantSource.system(),
            new AtimePolicy(AccessTimes.NEVER, AccessTimes.NEVER));
    private final NameCaches caches =
            new NameCaches(server, validity, attributes, new NameNotices(Runnable::run, Runnable::run, () -> 0L));

    private static Identity inode(long id, InodeType type) {
        return new Identity(
                new InodeId(id),
                type,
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
                null,
                false,
                false,
                InodeFlags.NONE,
                null,
                StoragePolicy.DEFAULT);
    }

    @BeforeEach
    void watch() {
        ChangeReader stream = new ChangeReader(1, table, news -> CompletableFuture.completedFuture(null), () -> 0L);
        stream.apply(new Invalidations(stream.ping(), 1, true, List.of(), List.of(), List.of(), Set.of()), () -> {});
    }

    private void apply(NameCommand command) {
        caches.apply(command, new NameOutcome(FILE, true, List.of(DIRECTORY)), caches.begin(command));
    }

    @Test
    void aNameThatWasMadeLeadsToItsInode() {
        EntryCache.Target file = new EntryCache.Target(FILE.inode());
        apply(NameCommand.Create.file(ENTRY, 0644, true));
        assertEquals(file, caches.target(ENTRY));
        apply(new NameCommand.Link(FILE.inode(), OTHER));
        assertEquals(file, caches.target(OTHER));
        assertEquals(List.of(ENTRY, OTHER), caches.namesOf(FILE.inode()));
    }

    @Test
    void aNameThatWasRemovedIsKnownToBeMissing() {
        for (NameCommand removal : List.of(new NameCommand.Unlink(ENTRY), new NameCommand.RemoveDirectory(ENTRY))) {
            apply(NameCommand.Create.file(ENTRY, 0644, true));
            apply(removal);
            assertEquals(EntryCache.Target.MISSING, caches.target(ENTRY), removal::toString);
        }
    }

    @Test
    void ofARenameTheSourceIsNotKnownAnyMore() {
        apply(NameCommand.Create.file(ENTRY, 0644, true));
        apply(new NameCommand.Rename(ENTRY, OTHER, RenameMode.REPLACE));
        assertNull(caches.target(ENTRY), "it may have been exchanged, or be another name of the same inode");
        assertEquals(new EntryCache.Target(FILE.inode()), caches.target(OTHER));
    }

    @Test
    void afterAFailureNeitherNameIsKnown() {
        apply(NameCommand.Create.file(ENTRY, 0644, true));
        apply(NameCommand.Create.file(OTHER, 0644, true));
        NameCommand rename = new NameCommand.Rename(ENTRY, OTHER, RenameMode.REPLACE);
        caches.begin(rename);
        caches.failed(rename, Errno.ETIMEDOUT);
        assertNull(caches.target(ENTRY));
        assertNull(caches.target(OTHER));
    }

    @Test
    void aChangedDirectoryIsListedAnew() {
        DirectoryPage page = new DirectoryPage(
                InodeId.ROOT,
                List.of(new DirectoryEntry(ENTRY.name(), FILE.inode(), InodeType.REGULAR, 16)),
                List.of(FILE),
                true,
                0);
        assertEquals(List.of(FILE), caches.listed(DIRECTORY.inode(), 0, page, caches.stamp()));
        assertEquals(page.withoutIdentities(), caches.listing(DIRECTORY.inode(), 0));
        assertNotNull(caches.target(ENTRY), "listing fills the cache of names");
        apply(new NameCommand.Unlink(ENTRY));
        assertNull(caches.listing(DIRECTORY.inode(), 0));
    }

    @Test
    void aRaceWithAnotherMountLeavesNothingCached() {
        NameCommand create = NameCommand.Create.file(ENTRY, 0644, true);
        long stamp = caches.begin(create);
        table.changed(InvalidationTable.entryKey(ENTRY.parent(), ENTRY.name()));
        caches.apply(create, new NameOutcome(FILE, true, List.of(DIRECTORY)), stamp);
        assertNull(caches.target(ENTRY));
    }

    @Test
    void theKernelCachesNoNameThatLedElsewhereMeanwhile() {
        Attributes found = attributes.of(caches.found(ENTRY, DIRECTORY, caches.stamp()));
        assertNotEquals(0, caches.forKernel(ENTRY, found).entryValidNanos());
        apply(NameCommand.Create.file(ENTRY, 0644, true));
        assertEquals(0, caches.forKernel(ENTRY, found).entryValidNanos(), "it leads to the file");
        assertEquals(0, caches.missingForKernelNanos(ENTRY), "it is there");
        apply(new NameCommand.Unlink(ENTRY));
        assertEquals(0, caches.forKernel(ENTRY, found).entryValidNanos(), "it is gone");
        assertNotEquals(0, caches.missingForKernelNanos(ENTRY));
    }
}
