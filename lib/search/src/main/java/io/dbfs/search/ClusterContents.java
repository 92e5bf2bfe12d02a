package io.dbfs.search;

import io.dbfs.common.FsException;
import io.dbfs.common.NotLeaderRefusal;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.Inode;
import io.dbfs.proto.StatReply;
import io.dbfs.proto.StatRequest;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupLogs;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks clusters for the sizes and times of files, and backs off from a cluster that does not respond. Used by one
 * thread, except for {@link #expectAnswer}.
 */
public final class ClusterContents {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterContents.class);
    /** The maximum number of files in one request. */
    static final int FILES_MAX = 1000;

    private static final long TIMEOUT_SECONDS = 5;
    private static final long PAUSE_MIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final GroupLogs groups;
    private final Channels channels;
    private final LongSupplier nanoTime;
    /** When to ask a cluster again that did not answer. */
    private final Map<Integer, Long> retryAtNanos = new ConcurrentHashMap<>();

    /** host:port of each cluster's leader, as the last answer suggests. */
    private final Map<Integer, String> leaders = new HashMap<>();

    ClusterContents(GroupLogs groups, Channels channels, LongSupplier nanoTime) {
        this.groups = groups;
        this.channels = channels;
        this.nanoTime = nanoTime;
    }

    /** Whether a cluster is expected to answer. */
    boolean isAvailable(int cluster) {
        Long until = retryAtNanos.get(cluster);
        return until == null || nanoTime.getAsLong() - until >= 0;
    }

    /** Ends the pause after a failure. */
    void expectAnswer(int cluster) {
        retryAtNanos.remove(cluster);
    }

    /** Attributes of regular files by inode; without those of clusters that do not answer. At most {@link #FILES_MAX}. Blocks. */
    public Map<Long, FileAttributes> read(List<Inode> files) {
        Map<Integer, List<Inode>> byCluster = new HashMap<>();
        files.forEach(file -> byCluster
                .computeIfAbsent(file.getHomeCluster(), cluster -> new ArrayList<>())
                .add(file));
        Map<Long, FileAttributes> all = new HashMap<>();
        byCluster.forEach((cluster, its) -> {
            if (isAvailable(cluster)) {
                ask(cluster, its)
                        .ifPresent(reply -> reply.getFilesList().forEach(file -> all.put(file.getInode(), file)));
            }
        });
        return all;
    }

    /** Looks up which nodes serve the files of these clusters now, and returns whether they all answer. Blocks. */
    boolean reconnect(Set<Integer> homes) {
        groups.refresh();
        leaders.keySet().removeAll(homes);
        return homes.stream().allMatch(home -> ask(home, List.of()).isPresent());
    }

    private Optional<StatReply> ask(int cluster, List<Inode> files) {
        long begin = nanoTime.getAsLong();
        StatRequest request = StatRequest.newBuilder()
                .addAllInodes(files.stream().map(Inode::getId).toList())
                .build();
        Set<String> addresses = new LinkedHashSet<>();
        Optional.ofNullable(leaders.get(cluster)).ifPresent(addresses::add);
        addresses.addAll(replicas(cluster));
        List<String> left = new ArrayList<>(addresses);
        // Each replica may name another one as the leader.
        for (int i = 0; i < left.size() && i <= 2 * addresses.size() && !groups.isStopped(); i++) {
            try {
                StatReply reply = ask(left.get(i), request);
                leaders.put(cluster, left.get(i));
                retryAtNanos.remove(cluster);
                return Optional.of(reply);
            } catch (NotLeaderRefusal refusal) {
                if (!refusal.leader().isEmpty() && !left.subList(0, i + 1).contains(refusal.leader())) {
                    left.add(i + 1, refusal.leader());
                }
            } catch (FsException | StatusRuntimeException e) {
                LOG.debug("cluster {} at {}: {}", cluster, left.get(i), e.getMessage());
            }
        }
        LOG.debug("cluster {} does not tell sizes now", cluster);
        // The longer the failed attempt took, the longer the backoff.
        long now = nanoTime.getAsLong();
        retryAtNanos.put(cluster, now + Math.max(PAUSE_MIN_NANOS, 2 * (now - begin)));
        return Optional.empty();
    }

    private List<String> replicas(int cluster) {
        if (groups.servers(cluster).isEmpty()) {
            try {
                // It has just been added.
                groups.refresh();
            } catch (FsException e) {
                LOG.debug("{}", e.getMessage());
            }
        }
        return groups.servers(cluster);
    }

    private StatReply ask(String address, StatRequest request) {
        StatReply reply = ContentsGrpc.newBlockingStub(channels.calls(address))
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .stat(request);
        Refusals.check(reply.getRefusal());
        return reply;
    }
}
