package io.dbfs.cluster.node;

import io.dbfs.common.DurableFiles;
import io.dbfs.proto.DiskFacts;
import io.dbfs.proto.HeartbeatReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the nodes of a process have learned from their leader. A process outside the Raft group has no other source. Thread-safe. */
final class ClusterContact {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterContact.class);

    /** This file in the data directory lists the voters. It exists while the replica in that directory is outdated. */
    private static final String FILE = "VOTERS";

    /** A node that joins or returns is outside the group for fewer heartbeats than this. */
    static final int OUTDATED_AFTER = 30;

    private final Optional<Path> file;
    private final AtomicInteger lookups = new AtomicInteger();
    private final AtomicLong beatsOutside = new AtomicLong();
    private volatile String clusterUuid;
    private volatile boolean mayHaveShards = true;
    private volatile List<String> voters;
    private volatile List<String> stored = List.of();

    /** {@code clusterUuid} is empty if it is unknown, and {@code data} if the process has no data directory. */
    ClusterContact(String clusterUuid, Optional<Path> data) throws IOException {
        this.clusterUuid = clusterUuid;
        file = data.map(directory -> directory.resolve(FILE));
        if (file.filter(Files::exists).isPresent()) {
            stored = Files.readAllLines(file.orElseThrow());
        }
        voters = stored;
    }

    String clusterUuid() {
        return clusterUuid;
    }

    void joined(String uuid) {
        clusterUuid = uuid;
    }

    /** Only the heartbeats of the data directory's node access that directory. */
    void onHeartbeat(DiskFacts disk, HeartbeatReply reply) {
        mayHaveShards = reply.getErasureUsed();
        List<String> named = List.copyOf(reply.getVotersList());
        if (!named.isEmpty()) {
            voters = named;
        }
        if (!disk.getChunksOnly()) {
            long outside = beatsOutside.updateAndGet(beats -> named.isEmpty() ? 0 : beats + 1);
            if ((outside == 0 || outside >= OUTDATED_AFTER) && !named.equals(stored)) {
                stored = named;
                file.ifPresent(this::store);
            }
        }
    }

    private void store(Path path) {
        try {
            if (stored.isEmpty()) {
                DurableFiles.delete(path);
            } else {
                DurableFiles.write(path, String.join("\n", stored) + "\n");
            }
        } catch (IOException e) {
            LOG.warn("cannot update {}: {}", path, e.toString());
        }
    }

    /** Whether the leader has last said that the replica of this process is not a member. */
    boolean isOutsideGroup() {
        return beatsOutside.get() > 0;
    }

    /** Whether the replica may have missed changes for any length of time. */
    boolean isOutdated() {
        return !stored.isEmpty();
    }

    /** Returns the voters in turn. Each of them redirects to the leader. */
    Optional<String> nextVoter() {
        List<String> known = voters;
        return known.isEmpty()
                ? Optional.empty()
                : Optional.of(known.get(Math.floorMod(lookups.getAndIncrement(), known.size())));
    }

    /** Returns true until the leader has said that erasure coding was never used. */
    boolean mayHaveShards() {
        return mayHaveShards;
    }
}
