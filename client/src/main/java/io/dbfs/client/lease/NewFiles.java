package io.dbfs.client.lease;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.client.codec.ContentsCodec;
import io.dbfs.client.codec.PolicyCodec;
import io.dbfs.client.contents.PackUploader;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.client.model.StoragePolicy;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.concurrent.CallDeadline;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.names.JournalRules;
import io.dbfs.names.lease.LeaseJournal;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.ErasurePolicy;
import io.dbfs.proto.KeptContents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Regular files whose creation is not shipped yet, with their deferred contents. No other mount can know these files, so clusters need not
 * know about leases. Bounded; thread-safe.
 */
final class NewFiles {
    private static final long BYTES_MAX = 8 << 20;

    private static final int REQUEST_FILES_MAX = 1_000;

    /** The packs that a cluster receives at a time: one is transferred while another waits for the disks. */
    static final int UPLOADS_MAX = 2;

    /** One pack fills while the others are being stored. */
    private static final long PACKED_BYTES_MAX = (UPLOADS_MAX + 1L) * PackUploader.BYTES_MAX;

    /** How long a close waits for earlier packs before it stores its file by itself. */
    private static final Duration ROOM_TIMEOUT = Duration.ofSeconds(1);

    /** How long a batch of names waits for files that are being written, each of which would need a chunk of its own. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(20);

    /** This is enough for the files of several full journals. */
    private static final int MOVED_MAX = 16_384;

    private final LeaseOptions options;
    private final KeptStore store;

    /** The clusters whose last reply indicated that they accept deferred contents. */
    private final Set<ClusterId> accepting = ConcurrentHashMap.newKeySet();

    private final PackAdmission packing;

    /** The files are sorted by id, which is their order of creation. */
    private final NavigableMap<Long, NewFile> files = new TreeMap<>();

    /** The home clusters of the most recently moved files. */
    private final NavigableMap<Long, ClusterId> moved = new TreeMap<>();

    /** The cluster of each pack that is being stored. */
    private final Multiset<ClusterId> uploads = HashMultiset.create();

    private long inlineBytes;
    private long packedBytes;

    /** The part of {@link #packedBytes} that belongs to files that are not sealed. */
    private long fillingBytes;

    private static final class NewFile {
        ClusterId home;

        @Nullable
        FirstContents contents;

        /** Whether the contents may be in flight, and therefore must not change. */
        boolean sealed;

        /** Whether a thread is storing the contents in a pack. */
        boolean uploading;
        /** The replica count of the file's storage class. */
        StoragePolicy policy = StoragePolicy.DEFAULT;

        KeptRecord record = KeptRecord.NONE;

        NewFile(ClusterId home) {
            this.home = home;
        }

        boolean awaitsPack() {
            return !sealed && contents != null && contents.needsPack();
        }
    }

    NewFiles(LeaseOptions options, KeptStore store) {
        this.store = store;

        this.options = options;
        packing = new PackAdmission(options.nanoTime());
    }

    synchronized void created(long file, ClusterId home) {
        files.put(file, new NewFile(home));
    }

    /** Adds the files that the entries of an earlier daemon create, with the contents that it has deferred. */
    synchronized void restore(Collection<LeaseJournal.Pending> entries) {
        Map<Long, KeptRecord> deferred = store.claimNewest(RecordKind.DEFERRED_CONTENTS, KeptRecord::owner);
        for (LeaseJournal.Pending entry : entries) {
            KeptRecord record = deferred.remove(entry.newFile());
            if (record != null) {
                KeptContents kept = record.parse(KeptContents.parser());
                FirstContents contents = new FirstContents(ContentsCodec.inlineCommit(kept.getCommit()));
                NewFile file = new NewFile(
                        new ClusterId(JournalRules.home(entry.entry().getDecided())));
                file.contents = contents;
                file.policy = PolicyCodec.policy(kept.getReplicas(), kept.getDisks(), kept.getErasure());
                file.record = record;
                files.put(entry.newFile(), file);
                added(contents);
            }
        }
        // Contents are stored before their creation is shipped.
        deferred.values().forEach(KeptRecord::release);
    }

    private void added(FirstContents contents) {
        if (contents.needsPack()) {
            packedBytes += contents.bytes();
            fillingBytes += contents.bytes();
        } else {
            inlineBytes += contents.bytes();
        }
        if (packedBytes > 0) {
            notifyAll();
        }
    }

    private void removed(FirstContents contents) {
        if (contents.needsPack()) {
            packedBytes -= contents.bytes();
            notifyAll();
        } else {
            inlineBytes -= contents.bytes();
        }
    }

    private void keep(Intent intent, NewFile file, FirstContents contents) {
        if (store.isKept()) {
            KeptContents kept = KeptContents.newBuilder()
                    .setCommit(ContentsCodec.commit(contents.commit()))
                    .setReplicas(file.policy.replicas())
                    .setDisks(PolicyCodec.disks(file.policy).orElse(DiskPolicy.getDefaultInstance()))
                    .setErasure(PolicyCodec.erasure(file.policy).orElse(ErasurePolicy.getDefaultInstance()))
                    .build();
            KeptRecord replaced = file.record;
            file.record = store.addEffect(
                    intent,
                    RecordKind.DEFERRED_CONTENTS,
                    contents.commit().inode().value(),
                    0,
                    kept);
            replaced.release();
        }
    }

    /** Returns the outcome if the command can wait for the journal. */
    synchronized Optional<ContentsOutcome> defer(
            Intent intent, InodeId inode, ContentsCommand command, StoragePolicy policy) {
        NewFile file = files.get(inode.value());
        if (file == null || !takesMore(file)) {
            return Optional.empty();
        }
        FirstContents before = file.contents;
        return (before == null ? FirstContents.of(command) : before.then(command)).map(after -> {
            if (before == null) {
                added(after);
            }
            file.contents = after;
            file.policy = policy.isDefault() ? file.policy : policy;
            keep(intent, file, after);
            return new ContentsOutcome(
                    after.attributes(),
                    0,
                    0,
                    /* cloneComplete= */ false,
                    List.of(),
                    /* acceptsInitialize= */ true,
                    /* acceptsPacks= */ false,
                    /* appliedEarlier= */ false,
                    /* resized= */ Optional.of(false));
        });
    }

    synchronized boolean canDefer(InodeId inode) {
        NewFile file = files.get(inode.value());
        return file != null && file.contents == null && takesMore(file);
    }

    synchronized boolean canDeferToPack(InodeId inode) {
        return canDefer(inode) && packing.admits(Objects.requireNonNull(files.get(inode.value())).home);
    }

    /** As {@link #defer}, for first contents that need a pack. Waits while too many bytes are deferred. */
    synchronized Optional<ContentsOutcome> deferToPack(Intent intent, ContentsCommand command, StoragePolicy policy) {
        InodeId inode = command.files().get(0);
        return await(() -> packedBytes < PACKED_BYTES_MAX, ROOM_TIMEOUT) && canDeferToPack(inode)
                ? defer(intent, inode, command, policy)
                : Optional.empty();
    }

    /** Waits briefly for the contents of the files that are being written, if other files are waiting for a pack. */
    synchronized void awaitWriters() {
        long newest = files.isEmpty() ? 0 : files.lastKey();
        boolean _ = await(
                () -> packedBytes == 0
                        || files.headMap(newest, /* inclusive= */ false).values().stream()
                                .allMatch(file -> file.contents != null),
                CLOSE_TIMEOUT);
    }

    private synchronized boolean await(BooleanSupplier condition, Duration timeout) {
        CallDeadline deadline = CallDeadline.after(timeout, options.nanoTime());
        try {
            while (!condition.getAsBoolean() && !deadline.hasPassed()) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline.remaining().toNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FsException(Errno.EINTR, "interrupted while waiting for other new files", e);
        }
        return condition.getAsBoolean();
    }

    /** Waits until the deferred contents fill a pack. Seals its files, so that no other caller gets them, and returns them. */
    synchronized List<InodeId> awaitFullPack() throws InterruptedException {
        while (fillingBytes < PackUploader.BYTES_MAX) {
            wait();
        }
        List<FirstContents> waiting = files.values().stream()
                .filter(NewFile::awaitsPack)
                .map(file -> Objects.requireNonNull(file.contents))
                .toList();
        List<InodeId> pack = first(waiting, PackUploader.BYTES_MAX).stream()
                .map(contents -> contents.commit().inode())
                .toList();
        seal(pack);
        return pack;
    }

    /** Returns the oldest file of the pack that is being filled. */
    synchronized OptionalLong oldestAwaitingPack() {
        return files.entrySet().stream()
                .filter(file -> file.getValue().awaitsPack())
                .mapToLong(Map.Entry::getKey)
                .findFirst();
    }

    /**
     * Reserves some of these sealed files for one pack, so that no file is uploaded twice. {@link #endUpload} must follow,
     * unless the result is empty because other threads have stored them all.
     */
    synchronized List<FirstContents> beginUpload(
            ClusterId home, List<FirstContents> all, long bytesMax, Duration timeout) {
        if (!await(
                () -> pending(home, all).isEmpty()
                        || (uploads.count(home) < UPLOADS_MAX
                                && !unreserved(home, all).isEmpty()),
                timeout)) {
            throw new FsException(Errno.ETIMEDOUT, "timed out waiting for an earlier pack of new files");
        }
        List<FirstContents> unreserved = unreserved(home, all);
        if (unreserved.isEmpty()) {
            return List.of();
        }
        List<FirstContents> pack = first(unreserved, bytesMax);
        pack.forEach(contents -> fileOf(contents).uploading = true);
        uploads.add(home);
        return pack;
    }

    synchronized void endUpload(ClusterId home, List<FirstContents> pack) {
        pending(home, pack).forEach(contents -> fileOf(contents).uploading = false);
        uploads.remove(home);
        notifyAll();
    }

    private List<FirstContents> unreserved(ClusterId home, List<FirstContents> all) {
        return pending(home, all).stream()
                .filter(contents -> !fileOf(contents).uploading)
                .toList();
    }

    private NewFile fileOf(FirstContents pending) {
        return Objects.requireNonNull(files.get(pending.commit().inode().value()));
    }

    private boolean takesMore(NewFile file) {
        return !file.sealed && inlineBytes < BYTES_MAX && accepting.contains(file.home);
    }

    /** Returns the file's deferred contents, or empty if the cluster is up to date. */
    synchronized Optional<FirstContents> deferred(InodeId inode) {
        return Optional.ofNullable(files.get(inode.value())).map(file -> file.contents);
    }

    /** Records whether the cluster has room for more deferred contents, and returns the outcome. */
    @CanIgnoreReturnValue
    ContentsOutcome observed(ClusterId cluster, ContentsOutcome outcome) {
        if (outcome.acceptsInitialize()) {
            accepting.add(cluster);
        } else {
            accepting.remove(cluster);
        }
        return outcome;
    }

    /** As {@link #observed}. The commit of a chunk also shows that the nodes have room for packs. */
    ContentsOutcome committed(ClusterId cluster, ContentsCommand command, ContentsOutcome outcome) {
        if (outcome.acceptsPacks()
                && command instanceof ContentsCommand.Commit commit
                && !commit.data().newChunks().isEmpty()) {
            packing.chunkStored(cluster);
        }
        return observed(cluster, outcome);
    }

    boolean isAccepting(ClusterId cluster) {
        return accepting.contains(cluster);
    }

    void stopDeferring(ClusterId cluster) {
        accepting.remove(cluster);
    }

    PackAdmission packing() {
        return packing;
    }

    /** Returns all files up to an id. */
    synchronized List<InodeId> upTo(long newest) {
        return files.headMap(newest, /* inclusive= */ true).keySet().stream()
                .map(InodeId::new)
                .toList();
    }

    /** Changes the home cluster of a closed file whose contents are all deferred. Returns false for any other file. */
    synchronized boolean move(InodeId inode, ClusterId from, ClusterId to, MountCaches mount) {
        NewFile file = files.get(inode.value());
        if (file == null || file.contents == null || !file.home.equals(from)) {
            return false;
        }
        // The cache entry is dropped first, so that a later open finds no cached extents and reaches requireHome.
        mount.forget(inode);
        if (mount.isOpen(inode)) {
            return false;
        }
        file.home = to;
        file.uploading = false;
        notifyAll();
        moved.put(inode.value(), to);
        if (moved.size() > MOVED_MAX) {
            moved.pollFirstEntry();
        }
        return true;
    }

    /** ESTALE if a file has left this cluster during the caller's operation. The kernel then looks its path up again. */
    synchronized void requireHome(ClusterId home, List<InodeId> inodes) {
        for (InodeId inode : inodes) {
            if (!moved.getOrDefault(inode.value(), home).equals(home)) {
                throw new FsException(Errno.ESTALE, inode + " has left its cluster, which did not answer");
            }
        }
    }

    /** Defers nothing more for these files, and returns their contents by cluster. */
    @CanIgnoreReturnValue
    synchronized Map<ClusterId, List<FirstContents>> seal(List<InodeId> inodes) {
        Map<ClusterId, List<FirstContents>> sealed = new HashMap<>();
        for (InodeId inode : inodes) {
            NewFile file = files.get(inode.value());
            if (file != null && file.contents != null) {
                fillingBytes -= file.awaitsPack() ? file.contents.bytes() : 0;
                file.sealed = true;
                sealed.computeIfAbsent(file.home, first -> new ArrayList<>()).add(file.contents);
            } else {
                files.remove(inode.value());
            }
        }
        return sealed;
    }

    /** A request has one storage class. */
    synchronized Map<StoragePolicy, List<FirstContents>> byPolicy(
            ClusterId home, List<FirstContents> all, Predicate<FirstContents> wanted) {
        return pending(home, all).stream()
                .filter(wanted)
                .collect(Collectors.groupingBy(contents -> fileOf(contents).policy));
    }

    /** Omits the files that another thread has stored, or has moved to another cluster. */
    synchronized List<FirstContents> pending(ClusterId home, List<FirstContents> all) {
        return all.stream()
                .filter(contents -> {
                    NewFile file = files.get(contents.commit().inode().value());
                    return file != null && file.home.equals(home);
                })
                .toList();
    }

    /** Returns the files for the next request. A file that exceeds the limit gets a request of its own. */
    static List<FirstContents> first(List<FirstContents> all, long bytesMax) {
        int count = 1;
        long size = all.get(0).bytes();
        while (count < Math.min(all.size(), REQUEST_FILES_MAX)
                && size + all.get(count).bytes() <= bytesMax) {
            size += all.get(count++).bytes();
        }
        return all.subList(0, count);
    }

    synchronized void stored(ClusterId home, List<FirstContents> part) {
        for (FirstContents contents : part) {
            long inode = contents.commit().inode().value();
            NewFile file = files.get(inode);
            if (file != null && file.home.equals(home)) {
                files.remove(inode);
                file.record.release();
                removed(contents);
            }
        }
    }

    /** Drops all files, because their creation was lost. */
    synchronized void clear() {
        files.values().forEach(file -> file.record.release());
        files.clear();
        inlineBytes = 0;
        packedBytes = 0;
        fillingBytes = 0;
        notifyAll();
    }
}
