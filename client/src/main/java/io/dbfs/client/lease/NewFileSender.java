package io.dbfs.client.lease;

import io.dbfs.client.connection.Clusters;
import io.dbfs.client.contents.HomeCluster;
import io.dbfs.client.contents.HomeClusters;
import io.dbfs.client.contents.PackUploader;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.client.model.StoragePolicy;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the deferred contents of {@link NewFiles} in their clusters, inline or in packs. Thread-safe; blocks. */
final class NewFileSender {
    private static final Logger LOG = LoggerFactory.getLogger(NewFileSender.class);

    /** These errors are specific to one cluster, so the same request may succeed at another. */
    private static final Set<Errno> CLUSTER_FAILURES = Set.of(Errno.ETIMEDOUT, Errno.EIO, Errno.EOPNOTSUPP);

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
    private static final long REQUEST_BYTES = 1 << 20;

    private final NewFiles files;
    private final Clusters clusters;
    private final LeaseOptions options;
    private final PackUploader packs = new PackUploader();
    private volatile @Nullable HomeClusters homes;

    NewFileSender(NewFiles files, Clusters clusters, LeaseOptions options) {
        this.files = files;
        this.clusters = clusters;
        this.options = options;
    }

    void attach(HomeClusters ofMount) {
        homes = ofMount;
    }

    /** Returns whether a cluster would accept the files of another one. Sends a request unless the answer is cached. */
    boolean acceptsFiles(ClusterId cluster) {
        try {
            if (!files.isAccepting(cluster)) {
                files.observed(
                        cluster,
                        clusters.of(cluster)
                                .initialize(new ContentsCommand.Initialize(List.of()), () -> true, PROBE_TIMEOUT)
                                .orElseThrow());
            }
            return true;
        } catch (FsException e) {
            LOG.debug("cluster {} cannot take the new files of another one: {}", cluster, e.getMessage());
            return false;
        }
    }

    /** Returns when their clusters have the deferred contents of these files; nothing more is deferred for them. Fails like a request. */
    void store(List<InodeId> inodes) {
        files.seal(inodes)
                .forEach((home, contents) -> options.deadline().call("the cluster of a new file", left -> {
                    send(home, contents, left);
                    return home;
                }));
    }

    /** As {@link #store}, with this timeout for each request. */
    void storeWithin(List<InodeId> inodes, Duration timeout) {
        files.seal(inodes).forEach((home, contents) -> send(home, contents, timeout));
    }

    /**
     * Stores the deferred contents of all files up to an id. Returns the clusters that failed or timed out; their files
     * stay deferred.
     */
    Map<ClusterId, FsException> storeUpTo(long newest, Duration timeout) {
        Map<ClusterId, FsException> failures = new HashMap<>();
        files.seal(files.upTo(newest)).forEach((home, contents) -> {
            try {
                send(home, contents, timeout);
            } catch (FsException e) {
                if (!CLUSTER_FAILURES.contains(e.errno())) {
                    throw e;
                }
                files.stopDeferring(home);
                failures.put(home, e);
            }
        });
        return failures;
    }

    private void send(ClusterId home, List<FirstContents> all, Duration timeout) {
        files.byPolicy(home, all, contents -> !contents.needsPack())
                .forEach((policy, contents) -> sendInline(home, policy, contents, timeout));
        files.byPolicy(home, all, FirstContents::needsPack)
                .forEach((policy, contents) ->
                        sendPacked(Objects.requireNonNull(homes).of(home, policy), policy, contents, timeout));
    }

    /** The command is idempotent, so a thread does not wait for another one that sends the same inline data. */
    private void sendInline(ClusterId home, StoragePolicy policy, List<FirstContents> all, Duration timeout) {
        for (List<FirstContents> rest = files.pending(home, all); !rest.isEmpty(); rest = files.pending(home, rest)) {
            List<FirstContents> part = NewFiles.first(rest, REQUEST_BYTES);
            clusters.of(home)
                    .withPolicy(policy)
                    .initialize(new ContentsCommand.Initialize(commits(part)), () -> arePending(home, part), timeout)
                    .ifPresent(outcome -> stored(home, part, outcome));
        }
    }

    private void sendPacked(HomeCluster home, StoragePolicy policy, List<FirstContents> all, Duration timeout) {
        while (!files.pending(home.id(), all).isEmpty()) {
            boolean packed = files.packing().admits(home.id());
            List<FirstContents> part =
                    files.beginUpload(home.id(), all, packed ? PackUploader.capacity(home) : REQUEST_BYTES, timeout);
            if (part.isEmpty()) {
                return;
            }
            try {
                if (!packed || !upload(home, part, timeout)) {
                    // The files are closed, so a failure cannot be reported. Inline data may use the disks' reserve.
                    sendInline(home.id(), policy, part, timeout);
                }
            } finally {
                files.endUpload(home.id(), part);
            }
        }
    }

    /** Returns false if the pack was not committed. Later files are then stored by their own close. */
    private boolean upload(HomeCluster home, List<FirstContents> pack, Duration timeout) {

        Optional<ContentsOutcome> outcome =
                packs.store(home, commits(pack), () -> arePending(home.id(), pack), timeout);
        if (outcome.filter(ContentsOutcome::acceptsPacks).isEmpty()) {
            files.packing().failed(home.id());
        }
        outcome.ifPresent(reply -> stored(home.id(), pack, reply));
        return outcome.isPresent();
    }

    /** A file that has moved, or that another thread has stored, may be deleted by now. A commit would create it again. */
    private boolean arePending(ClusterId home, List<FirstContents> part) {
        return files.pending(home, part).size() == part.size();
    }

    private void stored(ClusterId home, List<FirstContents> part, ContentsOutcome outcome) {
        files.observed(home, outcome);
        files.stored(home, part);
    }

    private static List<ContentsCommand.Commit> commits(List<FirstContents> part) {
        return part.stream().map(FirstContents::commit).toList();
    }
}
