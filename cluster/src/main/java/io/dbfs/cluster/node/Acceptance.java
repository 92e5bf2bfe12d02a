package io.dbfs.cluster.node;

import io.dbfs.rpc.leader.SupernodeContact;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the cluster and the supernode have accepted this node since it started, and decides what to do if not.
 *
 * <p>The process exits after a refusal. A new node also exits if the supernode is unreachable, because its
 * configuration is probably wrong and waiting forever would hide that. A node that was accepted once waits
 * indefinitely: after a site-wide power failure, all nodes start at once and need each other's votes and replicas.
 * Thread-safe.
 */
final class Acceptance {
    static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    private static final Logger LOG = LoggerFactory.getLogger(Acceptance.class);
    private static final String SERVING = "serving";

    private final String node;
    private final boolean joins;
    private final NodeIdentity identity;
    private final LongSupplier nanoTime;
    private final Consumer<String> failed;
    private final long startNanos;
    /** Last time at which no permanent problem was known. */
    private long lastHealthyNanos;

    private long acceptedNanos;
    private boolean joined;
    private boolean reported;
    private boolean ended;
    private String status = "";
    private Consumer<String> listener = ignored -> {};

    /**
     * @param node the node's configured name
     * @param joins whether it joins an existing cluster, rather than being an initial member
     * @param reports whether there is a supernode to report to
     * @param nanoTime monotonic clock
     * @param failed receives, once, one line with the reason why the process must end
     */
    Acceptance(
            String node,
            boolean joins,
            boolean reports,
            NodeIdentity identity,
            LongSupplier nanoTime,
            Consumer<String> failed) {
        this.node = node;
        this.joins = joins;
        this.reported = !reports;
        this.identity = identity;
        this.nanoTime = nanoTime;
        this.failed = failed;
        this.startNanos = nanoTime.getAsLong();
        this.lastHealthyNanos = startNanos;
    }

    /**
     * Calls the listener with one line whenever the node's status changes. The first call comes when the node is in service, or
     * has waited for long.
     */
    synchronized void listen(Consumer<String> now) {
        listener = now;
        if (!status.isEmpty()) {
            now.accept(status);
        }
    }

    /** The cluster has accepted the node. */
    synchronized void joined() {
        joined = true;
        acceptedByBoth();
    }

    /** The supernode has accepted the node. */
    synchronized void reported() {
        reported = true;
        acceptedByBoth();
    }

    private void acceptedByBoth() {
        if (joined && reported && !status.equals(SERVING)) {
            identity.accept();
            acceptedNanos = nanoTime.getAsLong();
            setStatus(SERVING);
        }
    }

    /** Returns how long the node has been in service; empty if it is still waiting. */
    synchronized Optional<Duration> servingFor() {
        return status.equals(SERVING)
                ? Optional.of(Duration.ofNanos(nanoTime.getAsLong() - acceptedNanos))
                : Optional.empty();
    }

    /** The cluster refuses the node permanently. */
    synchronized void refused(String why) {
        end("node " + node + " is refused: " + why);
    }

    /** The supernode refuses the node's reports. A node in service continues, because mounts use its data. */
    synchronized void refusedBySupernode(String why) {
        if (!status.equals(SERVING)) {
            refused(why);
        }
    }

    /**
     * The supernode belongs to another system. The node keeps running, so that it serves the mounts of its own system and resumes
     * as soon as the right supernode is back.
     */
    synchronized void foreignSupernode(String why) {
        String waiting = "waiting: " + why;
        if (!ended && !status.equals(waiting)) {
            LOG.error("node {} is refused by the supernode and keeps its data: {}", node, why);
            setStatus(waiting);
        }
    }

    /**
     * Called every second to check how long the node has waited.
     *
     * @param supernode why the supernode does not answer; empty if it does
     * @param unknownCluster whether the supernode has no cluster of the configured name
     * @param clusterTrouble why the cluster does not answer
     */
    synchronized void tick(Optional<SupernodeContact> supernode, boolean unknownCluster, String clusterTrouble) {
        if ((joined && reported) || ended) {
            return;
        }
        long now = nanoTime.getAsLong();
        Optional<String> problem = problem(supernode, unknownCluster);
        if (problem.isEmpty()) {
            lastHealthyNanos = now;
        } else if (now - lastHealthyNanos >= WAIT_NANOS_MAX) {
            end("node " + node + " cannot be used: " + problem.get());
        }
        if (problem.isEmpty() && status.isEmpty() && now - startNanos >= WAIT_NANOS_MAX) {
            String reason = supernode.map(SupernodeContact::explain).orElse(clusterTrouble);
            LOG.warn("node {} is waiting and keeps its data: {}", node, reason);
            setStatus("waiting: " + reason);
        }
    }

    /** A problem that does not resolve itself; none for a node that was accepted once. */
    private Optional<String> problem(Optional<SupernodeContact> supernode, boolean unknownCluster) {
        if (identity.accepted()) {
            return Optional.empty();
        }
        if (supernode.isPresent()) {
            return supernode.filter(contact -> !contact.isReached()).map(SupernodeContact::explain);
        }
        return joins && unknownCluster
                ? Optional.of(
                        "the supernode does not know the cluster named in `cluster`; to create a new cluster, list"
                                + " its initial nodes in `members`")
                : Optional.empty();
    }

    private void setStatus(String now) {
        status = now;
        listener.accept(now);
    }

    private void end(String line) {
        if (!ended) {
            ended = true;
            failed.accept(line);
        }
    }
}
