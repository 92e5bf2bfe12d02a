package io.dbfs.cluster.member;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.NodeRecord;
import java.util.List;
import java.util.function.Predicate;

/** Allows the removal of a node only if the others can store its chunks and keep quorum. */
public final class RemovalPolicy {
    private RemovalPolicy() {}

    /**
     * The facts that decide a removal.
     *
     * @param name of the node
     * @param alive whether its chunks can be read
     * @param storedBytes bytes of its chunks; 0 if it is dead
     * @param returnable the other nodes that are drained or being removed, and could return to service now
     * @param leavingBytes bytes of chunks that the others have to take from nodes that are leaving already
     * @param lastCopies chunks without a replica on any other live node
     * @param others nodes that may store its chunks
     * @param copies replicas of each chunk
     * @param voters the group's voters, including the node if it votes
     * @param self the node itself, whether it votes or not
     */
    public record Removal(
            String name,
            boolean alive,
            long storedBytes,
            List<NodeRecord> returnable,
            long leavingBytes,
            long lastCopies,
            List<Candidate> others,
            int copies,
            List<VoterPolicy.Peer> voters,
            VoterPolicy.Peer self) {
        public Removal {
            returnable = List.copyOf(returnable);
            others = List.copyOf(others);
            voters = List.copyOf(voters);
        }

        /** Formats a remedy, with the alternative of returning a suitable node to service. */
        private String expected(String remedy, Predicate<NodeRecord> suitable) {
            String alternative = returnable.stream()
                    .filter(suitable)
                    .findFirst()
                    .map(node -> ", or run: dbfs node undrain " + node.getName())
                    .orElse("");
            return " (expected: " + remedy + alternative + ")";
        }
    }

    /**
     * Refuses the removal of a node that the cluster needs.
     *
     * @throws FsException EBUSY or ENOSPC, with the reason and what to do
     */
    public static void check(Removal removal) {
        String node = "node " + removal.name();
        if (!removal.alive() && removal.lastCopies() > 0) {
            throw new FsException(
                    Errno.EBUSY,
                    node + " is dead and has the last replica of " + Quantities.count(removal.lastCopies(), "chunk")
                            + " (expected: restart it first, so that its data can be copied; dbfs node remove --force discards that data)");
        }
        if (removal.others().size() < removal.copies()) {
            throw new FsException(
                    Errno.EBUSY,
                    node + " is needed: without it "
                            + Quantities.count(removal.others().size(), "node is", "nodes are") + " left for "
                            + Quantities.count(removal.copies(), "replica")
                            + " of each chunk" + removal.expected("add a node first", RemovalPolicy::storesChunks));
        }
        long room = removal.others().stream().mapToLong(Candidate::freeBytes).sum();
        long excess = removal.storedBytes() + removal.leavingBytes() - room;
        if (removal.storedBytes() > 0 && excess > 0) {
            throw new FsException(
                    Errno.ENOSPC,
                    Quantities.describeBytes(Math.min(excess, removal.storedBytes())) + " of the "
                            + Quantities.describeBytes(removal.storedBytes()) + " on " + node
                            + " do not fit on the other nodes"
                            + removal.expected("add a node first", RemovalPolicy::storesChunks));
        }
        checkMajority(removal);
    }

    /**
     * Refuses a removal that would leave replicated chunks with a single replica of their metadata.
     *
     * @param processes the nodes that can hold the metadata
     */
    public static void checkMetadata(Removal removal, List<VoterPolicy.Peer> processes) {
        long left = processes.stream()
                .filter(peer -> !peer.equals(removal.self()) && !peer.departing())
                .count();
        if (processes.contains(removal.self()) && left < Math.min(2, removal.copies())) {
            throw new FsException(
                    Errno.EBUSY,
                    "node " + removal.name() + " is needed: without it, the metadata is not replicated"
                            + removal.expected("add a host first", RemovalPolicy::storesMetadata));
        }
    }

    /**
     * Refuses a removal that would lose quorum.
     *
     * @throws FsException EBUSY, with the reason and the remedy
     */
    public static void checkMajority(Removal removal) {
        if (removal.voters().contains(removal.self()) && !VoterPolicy.keepsMajority(removal.voters(), removal.self())) {
            throw new FsException(
                    Errno.EBUSY,
                    "node " + removal.name() + " is needed: without it, too few voters are in service for a quorum"
                            + removal.expected("start the other voters first", RemovalPolicy::storesMetadata));
        }
    }

    private static boolean storesChunks(NodeRecord node) {
        return !node.getDisk().getMetadataOnly();
    }

    private static boolean storesMetadata(NodeRecord node) {
        return !node.getRaftAddress().isEmpty() && !node.getRetiring();
    }
}
