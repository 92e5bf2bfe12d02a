package io.dbfs.client.lease;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.client.codec.ContentsCodec;
import io.dbfs.client.connection.Clusters;
import io.dbfs.client.contents.HomeCluster;
import io.dbfs.client.contents.HomeClusters;
import io.dbfs.client.contents.PackUploader;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.ContentsOutcome;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Regular files whose creation is not shipped yet, with their deferred contents. No other mount can know these files, so clusters need not
 * know about leases. Bounded; thread-safe.
 */
final class NewFiles {
    private static final Logger LOG = LoggerFactory.getLogger(NewFiles.class);

    /** These errors are specific to one cluster, so the same request may succeed at another. */
    private static final Set<Errno> CLUSTER_FAILURES = Set.of(Errno.ETIMEDOUT, Errno.EIO, Errno.EOPNOTSUPP);

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
    private static final long BYTES_MAX = 8 << 20;
    private static final long REQUEST_BYTES = 1 << 20;
    private static final int REQUEST_FILES_MAX = 1_000;

    /** One pack fills while another is being stored. */
    private static final long PACKED_BYTES_MAX = 2L * PackUploader.BYTES_MAX;

    /** How long a close waits for earlier packs before it stores its file by itself. */
    private static final Duration ROOM_TIMEOUT = Duration.ofSeconds(1);

    /** How long a batch of names waits for files that are being written, each of which would need a chunk of its own. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(20);

    /** This is enough for the files of several full journals. */
    private static final int MOVED_MAX = 16_384;

    private final Clusters clusters;
    private final LeaseOptions options;
    private final KeptStore store;

    /** The clusters whose last reply indicated that they accept deferred contents. */
    private final Set<ClusterId> accepting = ConcurrentHashMap.newKeySet();

    /** The clusters that have stored a chunk since their last failure to store a pack. */
    private final Set<ClusterId> packing = ConcurrentHashMap.newKeySet();

    /** Each cluster receives one pack at a time, so that no file is uploaded twice. */
    private final Map<ClusterId, ReentrantLock> uploading = new ConcurrentHashMap<>();

    private final PackUploader packs = new PackUploader();
    private volatile @Nullable HomeClusters homes;

    /** The files are sorted by id, which is their order of creation. */
    private final NavigableMap<Long, NewFile> files = new TreeMap<>();

    /** The home clusters of the most recently moved files. */
    private final NavigableMap<Long, ClusterId> moved = new TreeMap<>();

    private long inlineBytes;
    private long packedBytes;

    private static final class NewFile {
        ClusterId home;

        @Nullable
        FirstContents contents;

        /** Whether the contents may be in flight, and therefore must not change. */
        boolean sealed;
        /** The replica count of the file's storage class. */
        int replicas;

        KeptRecord record = KeptRecord.NONE;

        NewFile(ClusterId home) {
            this.home = home;
        }
    }

    NewFiles(Clusters clusters, LeaseOptions options, KeptStore store) {
        this.store = store;
        this.clusters = clusters;
        this.options = options;
    }

    void attach(HomeClusters ofMount) {
        homes = ofMount;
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
                file.replicas = kept.getReplicas();
                file.record = record;
                files.put(entry.newFile(), file);
                count(contents, 1);
            }
        }
        // Contents are stored before their creation is shipped.
        deferred.values().forEach(KeptRecord::release);
    }

    private void count(FirstContents contents, int sign) {
        if (contents.needsPack()) {
            packedBytes += sign * contents.bytes();
            notifyAll();
        } else {
            inlineBytes += sign * contents.bytes();
        }
    }

    private void keep(Intent intent, NewFile file, FirstContents contents) {
        if (store.isKept()) {
            KeptContents kept = KeptContents.newBuilder()
                    .setCommit(ContentsCodec.commit(contents.commit()))
                    .setReplicas(file.replicas)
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
    synchronized Optional<ContentsOutcome> defer(Intent intent, InodeId inode, ContentsCommand command, int replicas) {
        NewFile file = files.get(inode.value());
        if (file == null || !takesMore(file)) {
            return Optional.empty();
        }
        FirstContents before = file.contents;
        return (before == null ? FirstContents.of(command) : before.then(command)).map(after -> {
            if (before == null) {
                count(after, 1);
            }
            file.contents = after;
            file.replicas = replicas == 0 ? file.replicas : replicas;
            keep(intent, file, after);
            return new ContentsOutcome(
                    after.attributes(),
                    0,
                    0,
                    /* cloneComplete= */ false,
                    List.of(),
                    /* acceptsInitialize= */ true,
                    /* acceptsPacks= */ false,
                    /* appliedEarlier= */ false);
        });
    }

    synchronized boolean canDefer(InodeId inode) {
        NewFile file = files.get(inode.value());
        return file != null && file.contents == null && takesMore(file);
    }

    synchronized boolean canDeferToPack(InodeId inode) {
        return canDefer(inode) && packing.contains(Objects.requireNonNull(files.get(inode.value())).home);
    }

    /** As {@link #defer}, for first contents that need a pack. Waits while too many bytes are deferred. */
    synchronized Optional<ContentsOutcome> deferToPack(Intent intent, ContentsCommand command, int replicas) {
        InodeId inode = command.files().get(0);
        return await(() -> packedBytes < PACKED_BYTES_MAX, ROOM_TIMEOUT) && canDeferToPack(inode)
                ? defer(intent, inode, command, replicas)
                : Optional.empty();
    }

    /** Waits briefly for the contents of the files that are being written, if other files are waiting for a pack. */
    synchronized void awaitWriters() {
        long newest = files.isEmpty() ? 0 : files.lastKey();
        boolean unused = await(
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

    /** Waits until the deferred contents fill a pack, and returns its files. */
    synchronized List<InodeId> awaitFullPack() throws InterruptedException {
        while (packedBytes < PackUploader.BYTES_MAX) {
            wait();
        }
        List<FirstContents> waiting = files.values().stream()
                .map(file -> file.contents)
                .filter(Objects::nonNull)
                .filter(FirstContents::needsPack)
                .toList();
        return first(waiting, PackUploader.BYTES_MAX).stream()
                .map(contents -> contents.commit().inode())
                .toList();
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
            packing.add(cluster);
        }
        return observed(cluster, outcome);
    }

    /** Returns whether a cluster would accept the files of another one. Sends a request unless the answer is cached. */
    boolean acceptsFiles(ClusterId cluster) {
        try {
            if (!accepting.contains(cluster)) {
                observed(
                        cluster,
                        clusters.of(cluster).initialize(new ContentsCommand.Initialize(List.of()), PROBE_TIMEOUT));
            }
            return true;
        } catch (FsException e) {
            LOG.debug("cluster {} cannot take the new files of another one: {}", cluster, e.getMessage());
            return false;
        }
    }

    /** Returns when their clusters have the deferred contents of these files; nothing more is deferred for them. Fails like a request. */
    void store(List<InodeId> inodes) {
        seal(inodes)
                .forEach((home, contents) -> options.deadline().call("the cluster of a new file", left -> {
                    send(home, contents, left);
                    return home;
                }));
    }

    /** As {@link #store}, with this timeout for each request. */
    void storeWithin(List<InodeId> inodes, Duration timeout) {
        seal(inodes).forEach((home, contents) -> send(home, contents, timeout));
    }

    /**
     * Stores the deferred contents of all files up to an id. Returns the clusters that failed or timed out; their files
     * stay deferred.
     */
    Map<ClusterId, FsException> storeUpTo(long newest, Duration timeout) {
        List<InodeId> inodes;
        synchronized (this) {
            inodes = files.headMap(newest, /* inclusive= */ true).keySet().stream()
                    .map(InodeId::new)
                    .toList();
        }
        Map<ClusterId, FsException> failures = new HashMap<>();
        seal(inodes).forEach((home, contents) -> {
            try {
                send(home, contents, timeout);
            } catch (FsException e) {
                if (!CLUSTER_FAILURES.contains(e.errno())) {
                    throw e;
                }
                accepting.remove(home);
                failures.put(home, e);
            }
        });
        return failures;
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
                throw new FsException(Errno.ESTALE, inode + " has left cluster " + home + ", which did not answer");
            }
        }
    }

    private synchronized Map<ClusterId, List<FirstContents>> seal(List<InodeId> inodes) {
        Map<ClusterId, List<FirstContents>> sealed = new HashMap<>();
        for (InodeId inode : inodes) {
            NewFile file = files.get(inode.value());
            if (file != null && file.contents != null) {
                file.sealed = true;
                sealed.computeIfAbsent(file.home, first -> new ArrayList<>()).add(file.contents);
            } else {
                files.remove(inode.value());
            }
        }
        return sealed;
    }

    /** The command is idempotent, so a thread does not wait for another one that sends the same inline data. */
    private void send(ClusterId home, List<FirstContents> all, Duration timeout) {
        byReplicas(home, all, contents -> !contents.needsPack())
                .forEach((replicas, contents) -> sendInline(home, replicas, contents, timeout));
        if (all.stream().anyMatch(FirstContents::needsPack)) {
            ReentrantLock lock = uploading.computeIfAbsent(home, first -> new ReentrantLock(/* fair= */ true));
            CallDeadline.after(timeout, options.nanoTime()).await("an earlier pack of new files", lock::tryLock);
            try {
                byReplicas(home, all, FirstContents::needsPack)
                        .forEach((replicas, contents) -> sendPacked(home, replicas, contents, timeout));
            } finally {
                lock.unlock();
            }
        }
    }

    /** A request has one storage class. */
    private synchronized Map<Integer, List<FirstContents>> byReplicas(
            ClusterId home, List<FirstContents> all, Predicate<FirstContents> wanted) {
        return pending(home, all).stream()
                .filter(wanted)
                .collect(Collectors.groupingBy(contents -> Objects.requireNonNull(
                                files.get(contents.commit().inode().value()))
                        .replicas));
    }

    /** Omits the files that another thread has stored, or has moved to another cluster. */
    private synchronized List<FirstContents> pending(ClusterId home, List<FirstContents> all) {
        return all.stream()
                .filter(contents -> {
                    NewFile file = files.get(contents.commit().inode().value());
                    return file != null && file.home.equals(home);
                })
                .toList();
    }

    /** Returns the files for the next request. A file that exceeds the limit gets a request of its own. */
    private static List<FirstContents> first(List<FirstContents> all, long bytesMax) {
        int count = 1;
        long size = all.get(0).bytes();
        while (count < Math.min(all.size(), REQUEST_FILES_MAX)
                && size + all.get(count).bytes() <= bytesMax) {
            size += all.get(count++).bytes();
        }
        return all.subList(0, count);
    }

    private void sendInline(ClusterId home, int replicas, List<FirstContents> all, Duration timeout) {
        for (List<FirstContents> rest = pending(home, all); !rest.isEmpty(); rest = pending(home, rest)) {
            List<FirstContents> part = first(rest, REQUEST_BYTES);
            observed(
                    home,
                    clusters.of(home)
                            .withReplicas(replicas)
                            .initialize(new ContentsCommand.Initialize(commits(part)), timeout));
            stored(home, part);
        }
    }

    /**
     * The files are closed, so a failure could not be reported. They are stored inline then, which may use the reserve of the
     * disks. Later files are stored by their own close.
     */
    private void sendPacked(ClusterId id, int replicas, List<FirstContents> all, Duration timeout) {
        HomeCluster home = Objects.requireNonNull(homes).of(id, replicas);
        for (List<FirstContents> rest = pending(id, all); !rest.isEmpty(); rest = pending(id, rest)) {
            List<FirstContents> part = first(rest, PackUploader.capacity(home));
            Optional<ContentsOutcome> outcome = packs.store(home, commits(part), timeout);
            if (outcome.filter(ContentsOutcome::acceptsPacks).isEmpty()) {
                packing.remove(id);
            }
            if (outcome.isPresent()) {
                observed(id, outcome.get());
                stored(id, part);
            } else {
                sendInline(id, replicas, rest, timeout);
            }
        }
    }

    private static List<ContentsCommand.Commit> commits(List<FirstContents> part) {
        return part.stream().map(FirstContents::commit).toList();
    }

    private synchronized void stored(ClusterId home, List<FirstContents> part) {
        for (FirstContents contents : part) {
            long inode = contents.commit().inode().value();
            NewFile file = files.get(inode);
            if (file != null && file.home.equals(home)) {
                files.remove(inode);
                file.record.release();
                count(contents, -1);
            }
        }
    }

    /** Drops all files, because their creation was lost. */
    synchronized void clear() {
        files.values().forEach(file -> file.record.release());
        files.clear();
        inlineBytes = 0;
        packedBytes = 0;
        notifyAll();
    }
}
