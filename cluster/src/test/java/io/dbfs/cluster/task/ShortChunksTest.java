package io.dbfs.cluster.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cluster.contents.Machine;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.CloneOperation;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.CompactTask;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.Cut;
import io.dbfs.proto.Extent;
import io.dbfs.proto.ForgetEpochs;
import io.dbfs.proto.HistoryCommand;
import io.dbfs.proto.PrepareCut;
import io.dbfs.proto.RewriteExtents;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which chunks are merged, in a cluster that encodes data as 4+2 after one day. */
final class ShortChunksTest {
    private static final int MIB = 1 << 20;
    private static final int CHUNK_BYTES = 8 * MIB;
    private static final int SHORT = MIB + 1;
    private static final long FILE = 5;

    private final ErasureCluster cluster = new ErasureCluster(3);
    private Instant now = Instant.EPOCH;
    private boolean hasSpace = true;
    private long nextChunk = 100;
    private final CompactPlanner planner = new CompactPlanner(
            cluster.nodes,
            new WorkBackoff(() -> 0),
            new SettlePolicy(cluster.nodes, () -> now),
            () -> TimeUnit.SECONDS.toNanos(now.getEpochSecond()));

    ShortChunksTest() {
        setPolicy(new ErasureShape(4, 2), Duration.ofDays(1));
        cluster.tick();
        pass(Duration.ofDays(1));
    }

    private void setPolicy(ErasureShape shape, Duration age) {
        cluster.run(ContentsCommand.newBuilder()
                .setSetErasurePolicy(shape.after((int) age.toSeconds()))
                .build());
    }

    private void pass(Duration time) {
        now = now.plus(time);
        cluster.machine.setClock(now);
    }

    private static Extent.Builder extent(long chunk, long offset, int length) {
        return Extent.newBuilder()
                .setOffset(offset)
                .setLength(length)
                .setChunk(ChunkSlice.newBuilder().setChunkId(chunk));
    }

    private List<Long> append(long file, int count, int length) {
        List<Long> chunks = new ArrayList<>();
        while (chunks.size() < count) {
            long size = cluster.read(view -> view.attributes(new InodeId(file)).getSize());
            long chunk = nextChunk++;
            Refusals.check(cluster.machine
                    .commit(CommitOperation.newBuilder()
                            .setInode(file)
                            .setTimeNanos(TimeUnit.SECONDS.toNanos(now.getEpochSecond()))
                            .addNewChunks(Machine.chunk(chunk, length, 1, 3))
                            .addExtents(extent(chunk, size, length)))
                    .getRefusal());
            chunks.add(chunk);
        }
        return chunks;
    }

    /** Returns the tasks of the next minute, without performing them. Each file is assigned at most once in that time. */
    private List<CompactTask> tasks() {
        List<CompactTask> tasks = new ArrayList<>();
        try (ContentsView view = cluster.machine.view()) {
            for (int tick = 0; tick < 60; tick++) {
                planner.scanShortChunks(view, CHUNK_BYTES, () -> hasSpace);
                tasks.addAll(planner.plan(view, 1, 10));
            }
        }
        pass(Duration.ofMinutes(1));
        return tasks;
    }

    private List<Long> merged() {
        return tasks().stream()
                .flatMap(task -> task.getSparseChunksList().stream())
                .toList();
    }

    private List<Long> mergedWhenSettled() {
        pass(SettlePolicy.DELAY);
        return merged();
    }

    @ParameterizedTest
    @CsvSource({"102400,true", "262144,true", "1048577,true", "4194305,true", "1048576,false", "8300000,false"})
    void chunksAreMergedIfTheirShardsWouldExceedTheBound(int length, boolean isMerged) {
        List<Long> chunks = append(FILE, 100, length);

        assertEquals(List.of(), merged());
        assertEquals(isMerged ? chunks : List.of(), mergedWhenSettled());
    }

    @Test
    void aPolicyWithAShortAgeDoesNotWait() {
        setPolicy(new ErasureShape(4, 2), Duration.ofSeconds(1));
        List<Long> chunks = append(FILE, 8, SHORT);
        pass(Duration.ofSeconds(1));

        assertEquals(chunks, merged());
    }

    @Test
    void nothingIsMergedWithoutAUsablePolicyOrWithoutSpace() {
        List<Long> chunks = append(FILE, 8, SHORT);

        cluster.setPolicy("off");
        assertEquals(List.of(), mergedWhenSettled());
        cluster.setPolicy("6+3");
        assertEquals(List.of(), merged());
        cluster.setPolicy("4+2");
        hasSpace = false;
        assertEquals(List.of(), merged());
        hasSpace = true;
        assertEquals(chunks, merged());
    }

    @Test
    void lessThanAChunkIsOnlyMergedAtTheEndOfALargeFile() {
        assertEquals(7, append(FILE + 1, 7, SHORT).size());
        assertEquals(1, append(FILE, 1, CHUNK_BYTES).size());
        List<Long> chunks = new ArrayList<>(append(FILE, 1, SHORT));
        assertEquals(List.of(), mergedWhenSettled());

        chunks.addAll(append(FILE, 1, SHORT));
        pass(SettlePolicy.DELAY);
        chunks.addAll(append(FILE, 1, SHORT));
        assertEquals(List.of(), merged());
        assertEquals(chunks, mergedWhenSettled());
    }

    @Test
    void theChunksOfASnapshotAreLeftUntilItIsDeleted() {
        List<Long> all = new ArrayList<>(append(FILE, 8, SHORT));
        long prepared = cluster.machine
                .changeHistory(HistoryCommand.newBuilder().setPrepare(PrepareCut.getDefaultInstance()))
                .getIndex();
        changeHistory(
                HistoryCommand.newBuilder().setCut(Cut.newBuilder().setEpoch(1).setPrepareIndex(prepared)));
        assertEquals(List.of(), mergedWhenSettled());

        List<Long> later = append(FILE, 8, SHORT);
        assertEquals(later, mergedWhenSettled());

        changeHistory(
                HistoryCommand.newBuilder().setForget(ForgetEpochs.newBuilder().addEpochs(1)));
        all.addAll(later);
        assertEquals(all, merged());
    }

    private void changeHistory(HistoryCommand.Builder command) {
        Refusals.check(cluster.machine.changeHistory(command).getRefusal());
    }

    @Test
    void theChunksOfACloneAreLeft() {
        List<Long> chunks = append(FILE, 10, SHORT);
        Refusals.check(cluster.machine
                .run(ContentsOperation.newBuilder()
                        .setClone(CloneOperation.newBuilder()
                                .setSource(FILE)
                                .setTarget(FILE + 1)
                                .setLength(2L * SHORT))
                        .build())
                .getRefusal());

        assertEquals(chunks.subList(2, 10), mergedWhenSettled());
    }

    @Test
    void newChunksKeepTheAgeAndAreNotMergedAgain() {
        long created = now.getEpochSecond();
        assertEquals(8, append(FILE, 8, SHORT).size());
        pass(SettlePolicy.DELAY);
        CompactTask task = tasks().get(0);

        for (int half = 0; half < 2; half++) {
            long chunk = nextChunk++;
            cluster.run(LeaderCommands.rewrite(RewriteExtents.newBuilder()
                    .setInode(FILE)
                    .setVersion(8)
                    .setMerge(task.getMerge())
                    .addNewChunks(Machine.chunk(chunk, 4 * SHORT, 1, 3))
                    .addExtents(extent(chunk, half * 4L * SHORT, 4 * SHORT))
                    .build()));
            assertEquals(created, cluster.record(chunk).getCreatedSeconds());
        }

        assertEquals(2, cluster.read(ContentsView::cluster).getChunks());
        assertEquals(List.of(), mergedWhenSettled());
    }
}
