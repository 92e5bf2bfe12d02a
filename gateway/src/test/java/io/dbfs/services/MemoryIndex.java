package io.dbfs.services;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.Refusals;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.proto.FindReply;
import io.dbfs.proto.FindRequest;
import io.dbfs.proto.FoundName;
import io.dbfs.proto.Inode;
import io.dbfs.proto.SearchIndexGrpc;
import io.dbfs.rpc.RpcServer;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A search index that finds every name that it was given, whatever it is asked for, in the order in which they came. */
final class MemoryIndex extends SearchIndexGrpc.SearchIndexImplBase implements AutoCloseable {
    final List<FindRequest> requests = new CopyOnWriteArrayList<>();
    private final List<FoundName> names = new ArrayList<>();
    private final CountDownLatch released;
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.factory("index"));
    private final RpcServer server;
    private volatile Errno refusal = Errno.EIO;
    private volatile boolean refuses;

    /** @param released replies come after that */
    MemoryIndex(CountDownLatch released) throws IOException {
        this.released = released;
        server = RpcServer.start("127.0.0.1:0", List.of(bindService()), threads);
    }

    MemoryIndex() throws IOException {
        this(new CountDownLatch(0));
    }

    String address() {
        return "127.0.0.1:" + server.port();
    }

    synchronized void add(InodeId inode, InodeId directory, Name name) {
        names.add(FoundName.newBuilder()
                .setInode(Inode.newBuilder().setId(inode.value()))
                .setDirectory(directory.value())
                .setName(ByteString.copyFrom(name.toBytes()))
                .build());
    }

    void refuse(Errno reason) {
        refusal = reason;
        refuses = true;
    }

    @Override
    public void find(FindRequest request, StreamObserver<FindReply> client) {
        requests.add(request);
        try {
            released.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        client.onNext(
                refuses
                        ? FindReply.newBuilder()
                                .setRefusal(Refusals.of(refusal, "as told"))
                                .build()
                        : page(request));
        client.onCompleted();
    }

    private synchronized FindReply page(FindRequest request) {
        int from = request.getAfter().isEmpty()
                ? 0
                : Integer.parseInt(request.getAfter().toStringUtf8());
        int to = Math.min(names.size(), from + request.getLimit());
        FindReply.Builder reply = FindReply.newBuilder().addAllNames(names.subList(from, to));
        return (to < names.size() ? reply.setNext(ByteString.copyFromUtf8(String.valueOf(to))) : reply).build();
    }

    @Override
    public void close() {
        server.close();
        threads.shutdownNow();
    }
}
