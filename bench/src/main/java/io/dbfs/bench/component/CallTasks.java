package io.dbfs.bench.component;

import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeReply;
import io.dbfs.proto.LookupRequest;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.RpcServer;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Unary calls by the framed protocol beside gRPC on Netty: the same stub, service and server, as processes of DBFS have them. The
 * service replies at once on the thread that calls it, which is the cheapest that gRPC offers. The costs are those of both ends.
 */
final class CallTasks implements Part {
    private static final int CALLERS = 16;
    private static final long TIMEOUT_SECONDS = 30;
    private static final LookupRequest REQUEST = LookupRequest.getDefaultInstance();

    private final RpcServer server;
    private final Channels channels;
    private final NamesGrpc.NamesBlockingStub ours;
    private final NamesGrpc.NamesBlockingStub library;

    private static final class Names extends NamesGrpc.NamesImplBase {
        private static final InodeReply REPLY = InodeReply.newBuilder()
                .setInode(Inode.newBuilder()
                        .setId(1 << 20)
                        .setMode(0644)
                        .setUid(1000)
                        .setGid(1000)
                        .setLinkCount(1)
                        .setCtimeNanos(Long.MAX_VALUE))
                .build();

        @Override
        public void lookup(LookupRequest request, StreamObserver<InodeReply> observer) {
            observer.onNext(REPLY);
            observer.onCompleted();
        }
    }

    CallTasks(Ends ends) throws IOException {
        server = RpcServer.start(
                "127.0.0.1:0", List.of(new Names().bindService()), List.of(), ends.server(), Runnable::run);
        channels = new Channels(ends.client());
        String address = "127.0.0.1:" + server.port();
        ours = NamesGrpc.newBlockingStub(channels.calls(address));
        library = NamesGrpc.newBlockingStub(channels.control(address));
    }

    @Override
    public List<PairedTask> tasks() {
        return List.of(lookups("lookup, 1 caller", 1), lookups("lookup, 16 callers", CALLERS));
    }

    /** Both with a timeout: that of the framed protocol is its default. */
    private PairedTask lookups(String title, int callers) {
        return new PairedTask(
                title,
                callers,
                () -> ours.lookup(REQUEST),
                () -> library.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .lookup(REQUEST));
    }

    @Override
    public void close() {
        channels.close();
        server.close();
    }
}
