package io.dbfs.client.inode;

import io.dbfs.client.connection.Clusters;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.ClusterId;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.fs.AccessTimes;
import io.dbfs.common.takeover.Intent;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks atimes of inodes read through this mount. They are visible in stat(2) at once and flushed to the clusters and the
 * supernode later in batches, so that a read costs no commit. Unflushed times are lost if the process dies, as with the mount
 * option lazytime of mount(8). Thread-safe.
 */
public final class AtimeTracker {
    private static final Logger LOG = LoggerFactory.getLogger(AtimeTracker.class);
    /** As relatime in Linux (fs/inode.c): an older atime is updated. */
    private static final long OLD_NANOS = Duration.ofDays(1).toNanos();
    /** The shortest flush interval. */
    private static final Duration DELAY = Duration.ofSeconds(10);
    /** Inodes per request. */
    private static final int INODES_PER_OPERATION = 1_000;
    /** Limit of tracked inodes; further ones are ignored until the next flush. */
    private static final int INODES_MAX = 65_536;
    /** Stands for the supernode where a cluster id is expected: it owns the times of everything but regular files. */
    private static final int SUPERNODE = 0;

    private final AccessTimes files;
    private final AccessTimes directories;
    private final NamesClient names;
    private final Clusters clusters;
    private final InstantSource clock;
    private final AttributeService stats;
    private final ConcurrentMap<InodeId, Access> accesses = new ConcurrentHashMap<>();
    /** Held during a flush, so that an atime set by a program is applied after it. */
    private final ReentrantLock flushing = new ReentrantLock();

    private record Access(int home, long atimeNanos) {}

    /** {@code stats} receives the attributes that supernode and clusters return. */
    AtimeTracker(
            AtimePolicy policy, NamesClient names, Clusters clusters, InstantSource clock, AttributeService stats) {
        this.files = policy.files();
        this.directories = policy.directories();
        this.names = names;
        this.clusters = clusters;
        this.clock = clock;
        this.stats = stats;
    }

    /** Starts periodic flushes, which run on {@code workers}. They are no more frequent than the commits of written data. */
    public void start(ScheduledExecutorService timer, ExecutorService workers, Duration commitDelay) {
        if (files == AccessTimes.NEVER) {
            return;
        }
        long intervalMillis = Math.max(DELAY.toMillis(), commitDelay.toMillis());
        ScheduledFuture<?> _ = timer.scheduleWithFixedDelay(
                () -> {
                    try {
                        workers.execute(this::flush);
                    } catch (RejectedExecutionException e) {
                        LOG.debug("mount is closing: access times are flushed at its end");
                    }
                },
                intervalMillis,
                intervalMillis,
                TimeUnit.MILLISECONDS);
    }

    /** Called when a program has read from an open file. */
    public void read(OpenFile file) {
        if (mayMatter(files, file.inode())) {
            Identity identity = file.identity();
            note(
                    files,
                    AttributeViews.merge(identity, file.contents()),
                    identity.home().value());
        }
    }

    /** Called when a program has listed a directory or followed a symlink. */
    public void read(Identity identity) {
        AccessTimes policy = identity.isDirectory() ? directories : files;
        if (mayMatter(policy, identity.inode())) {
            note(policy, AttributeViews.merge(identity, ContentsAttributes.none(identity.inode())), SUPERNODE);
        }
    }

    /** Cheap check whether this read could update the atime. */
    private boolean mayMatter(AccessTimes policy, InodeId inode) {
        return policy != AccessTimes.NEVER
                && accesses.size() < INODES_MAX
                && (policy == AccessTimes.STRICT || !accesses.containsKey(inode));
    }

    private void note(AccessTimes policy, Attributes attributes, int home) {
        long now = TimeSource.epochNanos(clock);
        if (policy == AccessTimes.STRICT || isDue(attributes, now)) {
            accesses.put(attributes.inode(), new Access(home, now));
        }
    }

    private static boolean isDue(Attributes attributes, long now) {
        long atime = attributes.atimeNanos();
        return atime <= attributes.mtimeNanos() || atime <= attributes.ctimeNanos() || now - atime >= OLD_NANOS;
    }

    /** Applies the unflushed atime, if any. */
    Attributes shown(Attributes attributes) {
        Access access = accesses.get(attributes.inode());
        return access == null || access.atimeNanos() <= attributes.atimeNanos()
                ? attributes
                : attributes.withAtimeNanos(access.atimeNanos());
    }

    /** Drops the tracked atime, because a program is about to set it explicitly. */
    public void forget(InodeId inode) {
        if (files == AccessTimes.NEVER) {
            return;
        }
        flushing.lock();
        try {
            accesses.remove(inode);
        } finally {
            flushing.unlock();
        }
    }

    /** Sends all tracked times to supernode and clusters. Times that cannot be sent are dropped. */
    public void flush() {
        flushing.lock();
        try {
            Map<Integer, List<Map.Entry<InodeId, Access>>> waiting = new HashMap<>();
            accesses.entrySet()
                    .forEach(entry -> waiting.computeIfAbsent(entry.getValue().home(), home -> new ArrayList<>())
                            .add(Map.entry(entry.getKey(), entry.getValue())));
            waiting.forEach((home, entries) -> {
                for (int from = 0; from < entries.size(); from += INODES_PER_OPERATION) {
                    send(home, entries.subList(from, Math.min(entries.size(), from + INODES_PER_OPERATION)));
                }
            });
        } finally {
            flushing.unlock();
        }
    }

    private void send(int home, List<Map.Entry<InodeId, Access>> entries) {
        try {
            if (home == SUPERNODE) {
                sendToSupernode(entries);
            } else {
                sendToCluster(new ClusterId(home), entries);
            }
        } catch (FsException e) {
            LOG.warn("access times of {} inodes could not be saved: {}", entries.size(), e.getMessage());
        }
        // Keep the entry if the inode was read again in the meantime.
        entries.forEach(entry -> accesses.remove(entry.getKey(), entry.getValue()));
    }

    private void sendToSupernode(List<Map.Entry<InodeId, Access>> entries) {
        List<NameCommand.TouchInodes.Access> touched = entries.stream()
                .map(entry -> new NameCommand.TouchInodes.Access(
                        entry.getKey(), entry.getValue().atimeNanos()))
                .toList();
        long stamp = stats.stamp();
        names.execute(Caller.ROOT, new NameCommand.TouchInodes(touched))
                .alsoChanged()
                .forEach(inode -> stats.update(inode, stamp));
    }

    private void sendToCluster(ClusterId home, List<Map.Entry<InodeId, Access>> entries) {
        List<ContentsCommand.Access> read = entries.stream()
                .map(entry -> new ContentsCommand.Access(
                        entry.getKey(), entry.getValue().atimeNanos()))
                .toList();
        long stamp = stats.stamp(home);
        clusters.of(home)
                .execute(Intent.NONE, new ContentsCommand.Touch(read), null)
                .touched()
                .forEach(file -> stats.update(file, stamp));
    }
}
