package io.dbfs.cluster.chunk;

import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.proto.GetScrubReply;
import io.dbfs.proto.GetScrubRequest;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.ScrubGrpc;
import io.dbfs.proto.StartScrubReply;
import io.dbfs.proto.StartScrubRequest;
import io.dbfs.proto.VerifyChunksReply;
import io.dbfs.proto.VerifyChunksRequest;
import io.grpc.stub.StreamObserver;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Serves administrators: begins a pass, describes passes, and verifies single chunks. Thread-safe. */
public final class ScrubService extends ScrubGrpc.ScrubImplBase {
    /** Largest number of chunks in one request. */
    static final int CHUNKS_MAX = 16;

    private final ServedDisks disks;
    private final InstantSource clock;
    private final Map<ServedDisk, Target> targets = new ConcurrentHashMap<>();
    private final Set<Integer> verifying = ConcurrentHashMap.newKeySet();

    /**
     * The parts that scrub one disk.
     *
     * @param charge is given the number of bytes before each piece that is read; does not block
     * @param workers runs verifications, one at a time
     */
    public record Target(ScrubProgress progress, CopyVerifier verifier, IntConsumer charge, Executor workers) {}

    public ScrubService(ServedDisks disks, InstantSource clock) {
        this.disks = disks;
        this.clock = clock;
    }

    public void add(ServedDisk disk, Target target) {
        targets.put(disk, target);
    }

    public void remove(ServedDisk disk) {
        targets.remove(disk);
    }

    @Override
    public void startScrub(StartScrubRequest request, StreamObserver<StartScrubReply> responses) {
        StartScrubReply.Builder reply = StartScrubReply.newBuilder();
        call(
                request.getNodeId(),
                (disk, target) -> reply(
                        responses,
                        reply.setBeganMillis(
                                        target.progress().begin(clock.instant()).toEpochMilli())
                                .build()),
                refusal -> reply(responses, reply.setRefusal(refusal).build()));
    }

    @Override
    public void getScrub(GetScrubRequest request, StreamObserver<GetScrubReply> responses) {
        call(
                request.getNodeId(),
                (disk, target) -> reply(
                        responses,
                        target.progress()
                                .describe()
                                .setChunkBytes(disk.store.usage().bytes())
                                .build()),
                refusal -> reply(
                        responses,
                        GetScrubReply.newBuilder().setRefusal(refusal).build()));
    }

    @Override
    public void verifyChunks(VerifyChunksRequest request, StreamObserver<VerifyChunksReply> responses) {
        call(
                request.getNodeId(),
                (disk, target) -> begin(target, request, responses),
                refusal -> reply(responses, refused(refusal)));
    }

    private void call(int node, BiConsumer<ServedDisk, Target> work, Consumer<Refusal> refused) {
        disks.call(
                node,
                disk -> Optional.ofNullable(targets.get(disk))
                        .ifPresentOrElse(
                                target -> work.accept(disk, target),
                                () -> refused.accept(Refusals.of(disks.absent(node)))),
                refused);
    }

    private void begin(Target target, VerifyChunksRequest request, StreamObserver<VerifyChunksReply> responses) {
        if (request.getChunkIdsCount() > CHUNKS_MAX) {
            reply(
                    responses,
                    refused(Refusals.of(
                            Errno.EINVAL,
                            "chunks: " + request.getChunkIdsCount() + " (expected: at most " + CHUNKS_MAX + ")")));
            return;
        }
        if (!verifying.add(request.getNodeId())) {
            reply(responses, refused(Refusals.of(Errno.EAGAIN, "the node is verifying other chunks; try again")));
            return;
        }
        try {
            target.workers().execute(() -> reply(responses, verify(target, request)));
        } catch (RejectedExecutionException busy) {
            verifying.remove(request.getNodeId());
            reply(responses, refused(Refusals.of(Errno.EAGAIN, "the node is too busy; try again")));
        }
    }

    private VerifyChunksReply verify(Target target, VerifyChunksRequest request) {
        VerifyChunksReply.Builder reply = VerifyChunksReply.newBuilder();
        try {
            request.getChunkIdsList()
                    .forEach(id -> reply.addStates(target.verifier().verify(new ChunkId(id), target.charge())));
            return reply.build();
        } catch (FsException failure) {
            return refused(Refusals.of(failure));
        } finally {
            verifying.remove(request.getNodeId());
        }
    }

    private static VerifyChunksReply refused(Refusal refusal) {
        return VerifyChunksReply.newBuilder().setRefusal(refusal).build();
    }

    private static <T> void reply(StreamObserver<T> responses, T reply) {
        responses.onNext(reply);
        responses.onCompleted();
    }
}
