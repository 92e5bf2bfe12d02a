package io.dbfs.search;

import com.google.protobuf.MessageLite;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.StateView;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.DescribeIndexReply;
import io.dbfs.proto.DescribeIndexRequest;
import io.dbfs.proto.FindReply;
import io.dbfs.proto.FindRequest;
import io.dbfs.proto.SearchIndexGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.search.IndexRunner.Opened;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.lucene.store.AlreadyClosedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers searches, a few at a time. Thread-safe. */
public final class SearchService extends SearchIndexGrpc.SearchIndexImplBase implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SearchService.class);
    private static final int THREADS = 2;
    private static final int WAITING_THREADS = 16;
    private static final int QUEUE = 100;
    private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final ReplicatedGroup names;
    private final IndexRunner<InodeIndexer> runner;
    private final Freshness freshness;
    private final ThreadPoolExecutor threads = pool(THREADS, "search");
    /** For searches that first wait for the index, and so would keep others waiting. */
    private final ThreadPoolExecutor waiting = pool(WAITING_THREADS, "search-fresh");

    public SearchService(ReplicatedGroup names, IndexRunner<InodeIndexer> runner, Channels channels) {
        this.names = names;
        this.runner = runner;
        freshness = new Freshness(runner.groups(), channels, runner.time().monotonic());
    }

    private static ThreadPoolExecutor pool(int threads, String name) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(QUEUE), DaemonThreads.factory(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public void find(FindRequest request, StreamObserver<FindReply> client) {
        answer(request.getFresh() ? waiting : threads, client, () -> find(request), FindReply.getDefaultInstance());
    }

    private FindReply find(FindRequest request) throws IOException, InterruptedException {
        Opened<InodeIndexer> index = requireOpen();
        if (request.getFresh()) {
            freshness.await(index.feed(), runner.time().monotonicNanos() + FRESH_NANOS);
        }
        long end = runner.time().monotonicNanos() + SEARCH_NANOS;
        // Open the index first, so that it refers to nothing that the view lacks.
        return index.index().store().read(reader -> {
            try (StateView view = names.view(KvStore.NEWEST)) {
                return new Finder(
                                new NamesReader(view),
                                request,
                                runner.time().epochNanos(),
                                () -> runner.time().monotonicNanos() - end > 0)
                        .find(reader);
            }
        });
    }

    private Opened<InodeIndexer> requireOpen() {
        return runner.opened()
                .filter(index -> index.feed().isComplete())
                .orElseThrow(() -> new FsException(Errno.EAGAIN, "the search index is being built"));
    }

    @Override
    public void describeIndex(DescribeIndexRequest request, StreamObserver<DescribeIndexReply> client) {
        answer(threads, client, this::describe, DescribeIndexReply.getDefaultInstance());
    }

    private DescribeIndexReply describe() throws IOException {
        if (runner.opened().isEmpty()) {
            return DescribeIndexReply.getDefaultInstance();
        }
        Opened<InodeIndexer> index = runner.opened().get();
        return DescribeIndexReply.newBuilder()
                .setComplete(index.feed().isComplete())
                .setNames(index.index().store().names())
                .setBytes(index.index().store().bytes())
                .build();
    }

    /** Computes the reply to a client. */
    private interface Answer<T> {
        T get() throws IOException, InterruptedException;
    }

    private static <T extends MessageLite> void answer(
            Executor executor, StreamObserver<T> client, Answer<T> answer, T prototype) {
        try {
            executor.execute(() -> reply(client, answer, prototype));
        } catch (RejectedExecutionException e) {
            client.onNext(Refusals.reply(prototype, Refusals.of(Errno.EAGAIN, QUEUE + " searches are already queued")));
            client.onCompleted();
        }
    }

    private static <T extends MessageLite> void reply(StreamObserver<T> client, Answer<T> answer, T prototype) {
        T reply;
        try {
            reply = answer.get();
        } catch (FsException e) {
            reply = Refusals.reply(prototype, Refusals.of(e));
        } catch (AlreadyClosedException | InterruptedException e) {
            reply = Refusals.reply(
                    prototype, Refusals.of(Errno.EAGAIN, "the search index is closed; try another process"));
        } catch (IOException | RuntimeException e) {
            LOG.warn("search failed", e);
            reply = Refusals.reply(
                    prototype, Refusals.of(Errno.EAGAIN, "the search index failed; try another process"));
        }
        client.onNext(reply);
        client.onCompleted();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        waiting.shutdownNow();
    }
}
