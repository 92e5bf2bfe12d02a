package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.NodeId;
import io.dbfs.common.Refusals;
import io.dbfs.common.security.CapabilityKey;
import io.dbfs.common.security.CapabilityKeys;
import io.dbfs.common.security.CapabilitySubject;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SignedCapability;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.AbandonChunksRequest;
import io.dbfs.proto.AcquireLock;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.AllocateRequest;
import io.dbfs.proto.CapabilitiesGrpc;
import io.dbfs.proto.ChunkControlGrpc;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.ChunkWriteBegin;
import io.dbfs.proto.ChunkWriteReply;
import io.dbfs.proto.CloneOperation;
import io.dbfs.proto.CollectChunksRequest;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsChecksGrpc;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.ContentsGrpc.ContentsBlockingStub;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.DropHolder;
import io.dbfs.proto.DropOperation;
import io.dbfs.proto.Extent;
import io.dbfs.proto.GetCapabilityKeysReply;
import io.dbfs.proto.GetCapabilityKeysRequest;
import io.dbfs.proto.GetExtentsRequest;
import io.dbfs.proto.KeepLocksRequest;
import io.dbfs.proto.LockMode;
import io.dbfs.proto.LockRange;
import io.dbfs.proto.LockReply;
import io.dbfs.proto.LockRequest;
import io.dbfs.proto.LockResult;
import io.dbfs.proto.LocksGrpc;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.OpId;
import io.dbfs.proto.OpenReply;
import io.dbfs.proto.OpenRequest;
import io.dbfs.proto.Placement;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.ReportBadReplicaRequest;
import io.dbfs.proto.RewriteExtents;
import io.dbfs.proto.SetContentsOperation;
import io.dbfs.proto.StatRequest;
import io.dbfs.proto.SyncChunksRequest;
import io.dbfs.proto.TestLockRequest;
import io.dbfs.proto.WaitingTicket;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.bulk.BlockChecksums;
import io.dbfs.rpc.bulk.ChunkRead;
import io.dbfs.rpc.bulk.ChunkWrite;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A mount that is limited to an export, and was taken over, guesses ids. {@link #SECRET} is a file outside of its export, {@link #OWN}
 * one within.
 */
@Timeout(300)
final class StolenIdsTest {
    private static final PeerIdentity THIEF = TestCertificates.limited("thief", "projects");
    private static final PeerIdentity OTHER = TestCertificates.limited("other", "projects");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long SECRET = 7;
    private static final long OWN = 8;

    @TempDir
    private static Path directory;

    private static SupernodeServer supernode;
    private static MemoryCluster cluster;
    private static MemoryCluster otherCluster;
    private static Channels victims;
    private static Channels thieves;
    private static Channels administrators;
    /** As the supernode signs. */
    private static CapabilityKeys keys;

    private static ChunkInfo secretChunk;
    private static ChunkInfo ownChunk;

    @BeforeAll
    static void start() throws IOException {
        TestCertificates certificates = new TestCertificates(directory);
        supernode = MemorySupernode.start(
                "127.0.0.1:0",
                certificates.of(TestCertificates.identity(Role.SUPERNODE, "one")),
                Optional.of(directory));
        TransportSecurity node = certificates.of(TestCertificates.identity(Role.NODE, "one"));
        cluster = MemoryCluster.start("local", 2, List.of(supernode.address()), LeaderSettings.of(2, 2, 1 << 20), node);
        otherCluster =
                MemoryCluster.start("other", 1, List.of(supernode.address()), LeaderSettings.of(1, 1, 1 << 20), node);
        victims = new Channels(certificates.of(TestCertificates.identity(Role.MOUNT, "victim")));
        thieves = new Channels(certificates.of(THIEF));
        administrators = new Channels(certificates.of(TestCertificates.identity(Role.ADMIN, "alice")));
        keys = keys(node);
        secretChunk = write(victims, SECRET, "secret");
        ownChunk = write(thieves, OWN, "own");
    }

    private static CapabilityKeys keys(TransportSecurity node) {
        CapabilityKeys known = new CapabilityKeys(InstantSource.system());
        try (Channels nodes = new Channels(node)) {
            Await.until("the supernode has made a key", () -> {
                GetCapabilityKeysReply reply = CapabilitiesGrpc.newBlockingStub(nodes.control(supernode.address()))
                        .getCapabilityKeys(GetCapabilityKeysRequest.getDefaultInstance());
                known.replace(reply.getKeysList().stream()
                        .map(key -> new CapabilityKey(
                                key.getNumber(), key.getSecret().toByteArray()))
                        .toList());
                return known.newest() > 0;
            });
        }
        return known;
    }

    @AfterAll
    static void stop() {
        victims.close();
        thieves.close();
        administrators.close();
        cluster.close();
        otherCluster.close();
        supernode.close();
    }

    private static ByteString file(long inode, boolean writes, PeerIdentity holder) {
        return ByteString.copyFrom(
                keys.sign(CapabilitySubject.file(new InodeId(inode)), writes, holder, CapabilityKeys.FILE_LIFETIME)
                        .encoded());
    }

    private static ByteString own(boolean writes) {
        return file(OWN, writes, THIEF);
    }

    private static ContentsBlockingStub contents(Channels channels) {
        return ContentsGrpc.newBlockingStub(channels.control(cluster.leaderAddress()))
                .withDeadlineAfter(TIMEOUT);
    }

    private static ByteString newChunks(PeerIdentity holder) {
        return ByteString.copyFrom(keys.sign(CapabilitySubject.newChunks(), true, holder, CapabilityKeys.FILE_LIFETIME)
                .encoded());
    }

    private static AllocateReply allocate(Channels channels, ByteString capability) {
        return contents(channels)
                .allocate(AllocateRequest.newBuilder()
                        .setCount(1)
                        .setCapability(capability)
                        .build());
    }

    private static Placement place(Channels channels) {
        Placement[] place = new Placement[1];
        // Nodes have the keys soon after their start.
        Await.until("there is a place for a chunk", () -> {
            AllocateReply reply = allocate(channels, newChunks(THIEF));
            if (reply.getPlacementsCount() > 0) {
                place[0] = reply.getPlacements(0);
            }
            return place[0] != null;
        });
        return place[0];
    }

    private static ChunkWriteReply upload(Channels channels, ChunkWriteBegin begin, String address, String text) {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        try (ChunkWrite write = ChunkWrite.begin(channels.wire(), address, begin, TIMEOUT)) {
            if (write.send(bytes, BlockChecksums.of(bytes))) {
                write.seal(bytes.remaining(), true);
            }
            return write.awaitReply();
        }
    }

    private static ChunkWriteBegin begin(Placement place) {
        return ChunkWriteBegin.newBuilder()
                .setChunkId(place.getChunkId())
                .setNodeId(place.getChain(0).getNodeId())
                .addAllChain(place.getChainList().subList(1, place.getChainCount()))
                .setCapability(place.getCapability())
                .build();
    }

    /** Writes a file of one chunk, and returns that as a reader gets it. */
    private static ChunkInfo write(Channels channels, long inode, String text) {
        Placement place = place(channels);
        ChunkWriteReply stored =
                upload(channels, begin(place), place.getChain(0).getAddress(), text);
        assertEquals(Refusal.getDefaultInstance(), stored.getRefusal());
        ChunkInfo chunk = ChunkInfo.newBuilder()
                .setId(place.getChunkId())
                .setLength(text.length())
                .addAllReplicas(stored.getStoredOnList())
                .setCapability(place.getCapability())
                .build();
        boolean limited = channels == thieves;
        ContentsOutcome outcome = contents(channels)
                .execute(ContentsOperation.newBuilder()
                        .setCommit(commit(inode, chunk, true))
                        .addAllCapabilities(limited ? List.of(file(inode, true, THIEF)) : List.of())
                        .build());
        assertEquals(Refusal.getDefaultInstance(), outcome.getRefusal());
        OpenReply open = contents(channels)
                .open(OpenRequest.newBuilder()
                        .setInode(inode)
                        .setCapability(limited ? file(inode, false, THIEF) : ByteString.EMPTY)
                        .build());
        assertEquals(Refusal.getDefaultInstance(), open.getRefusal());
        return open.getChunks(0);
    }

    private static CommitOperation commit(long inode, ChunkInfo chunk, boolean isNew) {
        CommitOperation.Builder commit = CommitOperation.newBuilder()
                .setInode(inode)
                .addExtents(Extent.newBuilder()
                        .setLength(chunk.getLength())
                        .setChunk(ChunkSlice.newBuilder().setChunkId(chunk.getId())));
        return isNew ? commit.addNewChunks(chunk).build() : commit.build();
    }

    private static void assertRefused(Refusal refusal) {
        assertEquals(Errno.EACCES.code(), refusal.getErrno(), refusal::toString);
    }

    private static ContentsOutcome execute(ContentsOperation.Builder operation, ByteString... capabilities) {
        return contents(thieves)
                .execute(operation.addAllCapabilities(List.of(capabilities)).build());
    }

    @Test
    void anotherFileCannotBeOpened() {
        for (ByteString capability : List.of(
                ByteString.EMPTY,
                own(true),
                file(SECRET, true, OTHER),
                file(SECRET, true, THIEF).substring(1),
                ByteString.copyFrom(
                        keys.sign(CapabilitySubject.file(new InodeId(SECRET)), true, THIEF, Duration.ofSeconds(-1))
                                .encoded()))) {
            OpenRequest open = OpenRequest.newBuilder()
                    .setInode(SECRET)
                    .setCapability(capability)
                    .build();
            assertRefused(contents(thieves).open(open).getRefusal());
            GetExtentsRequest extents = GetExtentsRequest.newBuilder()
                    .setInode(SECRET)
                    .setLength(100)
                    .setCapability(capability)
                    .build();
            assertRefused(contents(thieves).getExtents(extents).getRefusal());
            StatRequest stat = StatRequest.newBuilder()
                    .addInodes(OWN)
                    .addInodes(SECRET)
                    .addCapabilities(own(true))
                    .addCapabilities(capability)
                    .build();
            assertRefused(contents(thieves).stat(stat).getRefusal());
        }
        assertRefused(contents(thieves)
                .stat(StatRequest.newBuilder().addInodes(SECRET).build())
                .getRefusal());
    }

    @Test
    void anotherFileCannotBeChanged() {
        SetContentsOperation truncate =
                SetContentsOperation.newBuilder().setInode(SECRET).setSize(0).build();
        assertRefused(execute(ContentsOperation.newBuilder().setSetContents(truncate), own(true))
                .getRefusal());
        assertRefused(
                execute(ContentsOperation.newBuilder().setSetContents(truncate)).getRefusal());
        assertRefused(execute(
                        ContentsOperation.newBuilder()
                                .setDrop(DropOperation.newBuilder().addInodes(SECRET)),
                        file(SECRET, true, THIEF))
                .getRefusal());
    }

    @Test
    void aReadOnlyExportStaysAsItIs() {
        assertRefused(allocate(thieves, ByteString.EMPTY).getRefusal());
        assertRefused(allocate(thieves, newChunks(OTHER)).getRefusal());
        assertRefused(allocate(thieves, own(true)).getRefusal());
        ContentsOperation.Builder truncate = ContentsOperation.newBuilder()
                .setSetContents(SetContentsOperation.newBuilder().setInode(OWN).setSize(0));
        assertRefused(execute(truncate, own(false)).getRefusal());
    }

    @Test
    void aChunkOfAnotherFileCannotBeCommittedToAnOwnOne() {
        for (ContentsOperation.Builder commit : List.of(
                ContentsOperation.newBuilder().setCommit(commit(OWN, secretChunk, false)),
                ContentsOperation.newBuilder().setCommit(commit(OWN, secretChunk, true)),
                // It may read this one, but it was not placed for it.
                ContentsOperation.newBuilder()
                        .setCommit(commit(
                                OWN,
                                secretChunk.toBuilder()
                                        .setCapability(ownChunk.getCapability())
                                        .build(),
                                true)))) {
            assertRefused(execute(commit, own(true)).getRefusal());
        }
        RewriteExtents rewrite = RewriteExtents.newBuilder()
                .setInode(OWN)
                .setVersion(100)
                .addAllExtents(commit(OWN, secretChunk, false).getExtentsList())
                .setCapability(own(true))
                .build();
        assertRefused(MembersGrpc.newBlockingStub(thieves.control(cluster.leaderAddress()))
                .rewrite(rewrite)
                .getRefusal());
    }

    @Test
    void aChunkThatTheFileHasCanBeCommittedAgain() {
        ContentsOperation.Builder commit = ContentsOperation.newBuilder().setCommit(commit(OWN, ownChunk, false));
        assertEquals(Refusal.getDefaultInstance(), execute(commit, own(true)).getRefusal());
    }

    @Test
    void anotherFileCanBeNeitherSourceNorTargetOfAClone() {
        CloneOperation clone = CloneOperation.newBuilder()
                .setSource(SECRET)
                .setTarget(OWN)
                .setLength(6)
                .build();
        ContentsOperation.Builder in = ContentsOperation.newBuilder().setClone(clone);
        assertRefused(execute(in, own(true), own(true)).getRefusal());
        ContentsOperation.Builder out = ContentsOperation.newBuilder()
                .setClone(clone.toBuilder().setSource(OWN).setTarget(SECRET));
        assertRefused(execute(out, own(true), file(SECRET, false, THIEF)).getRefusal());
    }

    @Test
    void anotherFilesChunkCannotBeTouchedAtItsNodes() {
        String leader = cluster.leaderAddress();
        SignedCapability wrong = SignedCapability.of(ownChunk.getCapability().toByteArray());
        for (SignedCapability capability : List.of(SignedCapability.NONE, wrong)) {
            ChunkRead read = new ChunkRead(thieves.wire(), new NodeId(1), leader, TIMEOUT);
            FsException refusal = assertThrows(
                    FsException.class,
                    () -> read.read(new ChunkId(secretChunk.getId()), capability, 0, ByteBuffer.allocate(6)));
            assertEquals(Errno.EACCES, refusal.errno(), refusal::toString);
        }
        SyncChunksRequest sync = SyncChunksRequest.newBuilder()
                .setNodeId(1)
                .addChunkIds(secretChunk.getId())
                .addCapabilities(ownChunk.getCapability())
                .build();
        assertRefused(ChunkControlGrpc.newBlockingStub(thieves.control(leader))
                .syncChunks(sync)
                .getRefusal());
        assertRefused(contents(thieves)
                .reportBadReplica(ReportBadReplicaRequest.newBuilder()
                        .setChunkId(secretChunk.getId())
                        .setNodeId(1)
                        .build())
                .getRefusal());
        ByteBuffer own = ByteBuffer.allocate(3);
        new ChunkRead(thieves.wire(), new NodeId(1), leader, TIMEOUT)
                .read(new ChunkId(ownChunk.getId()), wrong, 0, own);
        assertEquals("own", new String(own.array(), StandardCharsets.UTF_8));
    }

    @Test
    void aPlaceOfAnotherMountCannotBeUsed() {
        Placement victims = place(StolenIdsTest.victims);
        Placement own = place(thieves);
        String address = victims.getChain(0).getAddress();
        for (ByteString capability : List.of(ByteString.EMPTY, own.getCapability(), ownChunk.getCapability())) {
            ChunkWriteBegin begin =
                    begin(victims).toBuilder().setCapability(capability).build();
            assertRefused(upload(thieves, begin, address, "altered").getRefusal());
            ChunkInfo chunk = ChunkInfo.newBuilder()
                    .setId(victims.getChunkId())
                    .setCapability(capability)
                    .build();
            assertRefused(contents(thieves)
                    .abandonChunks(
                            AbandonChunksRequest.newBuilder().addChunks(chunk).build())
                    .getRefusal());
        }
        // Only to read, though it wrote it itself: what is stored does not change.
        ChunkWriteBegin again = ChunkWriteBegin.newBuilder()
                .setChunkId(ownChunk.getId())
                .setNodeId(1)
                .setCapability(ownChunk.getCapability())
                .build();
        assertRefused(upload(thieves, again, cluster.leaderAddress(), "altered").getRefusal());
    }

    /** There the same id may be another file's, and the node would take it from a node. */
    @Test
    void aNodeDoesNotPassAChunkOnToAnotherCluster() {
        Placement own = place(thieves);
        ChunkWriteBegin begin = begin(own).toBuilder()
                .clearChain()
                .addChain(NodeAddress.newBuilder().setNodeId(1).setAddress(otherCluster.leaderAddress()))
                .build();
        ChunkWriteReply reply = upload(thieves, begin, own.getChain(0).getAddress(), "altered");
        assertEquals(Errno.ESTALE.code(), reply.getRefusal().getErrno(), reply::toString);
    }

    private static LockReply lock(Channels channels, LockRequest.Builder request) {
        return LocksGrpc.newBlockingStub(channels.control(cluster.leaderAddress()))
                .execute(request.build());
    }

    private static AcquireLock whole(long inode) {
        return AcquireLock.newBuilder()
                .setInode(inode)
                .setOwner(1)
                .setRange(LockRange.newBuilder()
                        .setFlock(true)
                        .setMode(LockMode.EXCLUSIVE)
                        .setEnd(Long.MAX_VALUE))
                .build();
    }

    @Test
    void locksOfOthersStay() {
        long session = 3;
        LockRequest.Builder request =
                LockRequest.newBuilder().setHolder(session).setAcquire(whole(SECRET));
        assertEquals(LockResult.DONE, lock(victims, request).getResult());
        assertRefused(lock(thieves, request).getRefusal());
        assertRefused(LocksGrpc.newBlockingStub(thieves.control(cluster.leaderAddress()))
                .testLock(TestLockRequest.newBuilder()
                        .setHolder(session)
                        .setInode(SECRET)
                        .build())
                .getRefusal());
        assertRefused(LocksGrpc.newBlockingStub(thieves.control(cluster.leaderAddress()))
                .keepLocks(KeepLocksRequest.newBuilder()
                        .setHolder(session)
                        .addWaiting(WaitingTicket.newBuilder().setInode(SECRET))
                        .build())
                .getRefusal());
        // It guesses the victim's session, and lets go of everything: of its own.
        var _ = lock(
                thieves, LockRequest.newBuilder().setHolder(session).setDropHolder(DropHolder.getDefaultInstance()));
        assertEquals(
                LockResult.BUSY,
                lock(victims, LockRequest.newBuilder().setHolder(4).setAcquire(whole(SECRET)))
                        .getResult());
    }

    /** Otherwise the victim's operation of the same number would get the thief's outcome, and never be applied. */
    @Test
    void anOperationInAnothersNameDoesNotReplaceItsOwn() {
        OpId op = OpId.newBuilder().setClient(5).setSequence(1).build();
        long later = Instant.now().getEpochSecond();
        assertEquals(
                Refusal.getDefaultInstance(),
                execute(
                                ContentsOperation.newBuilder()
                                        .setOp(op)
                                        .setSetContents(SetContentsOperation.newBuilder()
                                                .setInode(OWN)
                                                .setMtimeNanos(later)),
                                own(true))
                        .getRefusal());
        ContentsOutcome outcome = contents(victims)
                .execute(ContentsOperation.newBuilder()
                        .setOp(op)
                        .setSetContents(
                                SetContentsOperation.newBuilder().setInode(9).setSize(5))
                        .build());
        assertEquals(9, outcome.getAttributes().getInode());
        assertEquals(5, outcome.getAttributes().getSize());
    }

    @Test
    void aPackThatHoldsAnOwnFileRevealsNoOther() {
        ByteString bytes = ByteString.copyFrom(new byte[1000]);
        for (long inode : List.of(100L, 101L)) {
            Refusals.check(contents(victims)
                    .execute(ContentsOperation.newBuilder()
                            .setCommit(CommitOperation.newBuilder()
                                    .setInode(inode)
                                    .addExtents(
                                            Extent.newBuilder().setLength(1000).setInline(bytes)))
                            .build())
                    .getRefusal());
        }
        Refusals.check(ContentsChecksGrpc.newBlockingStub(administrators.control(cluster.leaderAddress()))
                .collectChunks(CollectChunksRequest.newBuilder().setStart(true).build())
                .getRefusal());
        GetExtentsRequest.Builder request =
                GetExtentsRequest.newBuilder().setInode(100).setLength(1000).setCapability(file(100, false, THIEF));
        GetExtentsRequest located = request.clone().setLocatePacks(true).build();
        Await.until(
                "the file is packed",
                () -> contents(thieves).getExtents(located).getChunksCount() > 0);

        ChunkInfo pack = contents(thieves).getExtents(located).getChunks(0);
        ContentsOutcome stolen = contents(thieves)
                .execute(ContentsOperation.newBuilder()
                        .setCommit(commit(100, pack, false))
                        .addCapabilities(file(100, true, THIEF))
                        .build());

        assertEquals(2000, pack.getLength());
        assertEquals(ByteString.EMPTY, pack.getCapability());
        assertEquals(Errno.EACCES.code(), stolen.getRefusal().getErrno());
        assertEquals(
                bytes,
                contents(thieves).getExtents(request.build()).getExtents(0).getInline());
    }
}
