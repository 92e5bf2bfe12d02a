package io.dbfs.cluster.member;

import static io.dbfs.cluster.member.VoterPolicy.Standing.DEAD;
import static io.dbfs.cluster.member.VoterPolicy.Standing.LIVE;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.cluster.member.RemovalPolicy.Removal;
import io.dbfs.cluster.member.VoterPolicy.Peer;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.DiskFacts;
import io.dbfs.proto.NodeRecord;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class RemovalPolicyTest {
    private static final Peer A = new Peer("a:1", FailureDomain.ofHost("a"), LIVE);
    private static final Peer B = new Peer("b:1", FailureDomain.ofHost("b"), LIVE);
    private static final Peer C = new Peer("c:1", FailureDomain.ofHost("c"), LIVE);
    private static final Peer C_DEAD = new Peer("c:1", FailureDomain.ofHost("c"), DEAD);
    private static final NodeRecord CHUNKS_ONLY =
            NodeRecord.newBuilder().setName("chunks").build();
    private static final NodeRecord METADATA_ONLY = NodeRecord.newBuilder()
            .setName("metadata")
            .setRaftAddress("m:1")
            .setDisk(DiskFacts.newBuilder().setMetadataOnly(true))
            .build();

    @Test
    void aNodeGoesWhereTheOthersCanHoldItsChunksAndAreAMajority() {
        assertDoesNotThrow(() -> RemovalPolicy.check(removal(true, 100, 0, 2, List.of(A, B, C), A)));
        assertDoesNotThrow(() -> RemovalPolicy.check(removal(false, 0, 0, 2, List.of(A, B, C_DEAD), C_DEAD)));
    }

    @Test
    void theLastCopyIsNotLost() {
        assertEquals(Errno.EBUSY, refusal(removal(false, 0, 3, 2, List.of(A, B, C_DEAD), C_DEAD)));
        assertDoesNotThrow(() -> RemovalPolicy.check(removal(true, 0, 3, 2, List.of(A, B, C), C)));
    }

    @Test
    void enoughNodesWithEnoughRoomStay() {
        assertEquals(Errno.EBUSY, refusal(removal(true, 100, 0, 1, List.of(A, B), A)));
        assertEquals(Errno.ENOSPC, refusal(removal(true, 2001, 0, 2, List.of(A, B, C), A)));
    }

    @Test
    void theRefusalSaysHowMuchDoesNotFitBesideWhatOthersLeave() {
        List<Candidate> others = List.of(
                new Candidate(2, "h:1", FailureDomain.ofHost("h"), 60L << 30, 0),
                new Candidate(3, "i:1", FailureDomain.ofHost("i"), 0, 0));
        assertEquals(
                "40.0 GiB of the 100 GiB on node disk1 do not fit on the other nodes (expected: add a node first)",
                assertThrows(
                                FsException.class,
                                () -> RemovalPolicy.check(new Removal(
                                        "disk1", true, 100L << 30, List.of(), 0, 0, others, 2, List.of(A, B, C), A)))
                        .getMessage());
        Removal second = new Removal(
                "disk1", true, 40L << 30, List.of(CHUNKS_ONLY), 30L << 30, 0, others, 2, List.of(A, B, C), A);
        assertEquals(Errno.ENOSPC, refusal(second));
    }

    @Test
    void theMajorityStays() {
        assertEquals(Errno.EBUSY, refusal(removal(true, 0, 0, 2, List.of(A, B, C_DEAD), B)));
        assertDoesNotThrow(() -> RemovalPolicy.check(
                removal(true, 0, 0, 2, List.of(A, C_DEAD, new Peer("d:1", FailureDomain.ofHost("d"), LIVE)), B)));
    }

    @Test
    void furtherDisksDoNotCountAsReplicasOfTheMetadata() {
        Removal removal = removal(true, 0, 0, 8, List.of(A, B), B);
        assertThrows(FsException.class, () -> RemovalPolicy.checkMetadata(removal, List.of(A, B, C_DEAD)));
        assertDoesNotThrow(() -> RemovalPolicy.checkMetadata(removal, List.of(A, B, C)));
        assertDoesNotThrow(() -> RemovalPolicy.checkMetadata(removal, List.of(A, C_DEAD)));
    }

    @Test
    void aLackOfChunkStorageIsNotRemediedByAMetadataNode() {
        for (int copies : List.of(1, 2)) {
            assertRemedy("add a node first", () -> RemovalPolicy.check(needed(copies, METADATA_ONLY)));
            assertRemedy(
                    "add a node first, or run: dbfs node undrain chunks",
                    () -> RemovalPolicy.check(needed(copies, METADATA_ONLY, CHUNKS_ONLY)));
        }
    }

    @Test
    void aLackOfVotersIsNotRemediedByAFurtherDisk() {
        NodeRecord retiring = METADATA_ONLY.toBuilder().setRetiring(true).build();
        Removal withoutVoter = needed(2, CHUNKS_ONLY, retiring);
        Removal withVoter = needed(2, CHUNKS_ONLY, METADATA_ONLY);

        assertRemedy("add a host first", () -> RemovalPolicy.checkMetadata(withoutVoter, List.of(A, B)));
        assertRemedy("start the other voters first", () -> RemovalPolicy.checkMajority(withoutVoter));
        assertRemedy(
                "add a host first, or run: dbfs node undrain metadata",
                () -> RemovalPolicy.checkMetadata(withVoter, List.of(A, B)));
        assertRemedy(
                "start the other voters first, or run: dbfs node undrain metadata",
                () -> RemovalPolicy.checkMajority(withVoter));
    }

    private static void assertRemedy(String remedy, Executable check) {
        String message = assertThrows(FsException.class, check).explanation();
        assertTrue(message.endsWith("(expected: " + remedy + ")"), message);
    }

    /** A removal that leaves one full node for the chunks, and no quorum. */
    private static Removal needed(int copies, NodeRecord... returnable) {
        List<Candidate> full = List.of(new Candidate(2, "h:1", FailureDomain.ofHost("h"), 0, 0));
        return new Removal("disk1", true, 100, List.of(returnable), 0, 0, full, copies, List.of(A, B, C_DEAD), B);
    }

    private static Errno refusal(Removal removal) {
        return assertThrows(FsException.class, () -> RemovalPolicy.check(removal))
                .errno();
    }

    /** A removal from a cluster with two replicas, whose other nodes have 1000 free bytes each. */
    private static Removal removal(
            boolean alive, long storedBytes, long lastCopies, int others, List<Peer> voters, Peer self) {
        List<Candidate> candidates = IntStream.range(0, others)
                .mapToObj(i -> new Candidate(i + 10, "h:1", FailureDomain.ofHost("h"), 1000, 0))
                .toList();
        return new Removal("disk1", alive, storedBytes, List.of(), 0, lastCopies, candidates, 2, voters, self);
    }
}
