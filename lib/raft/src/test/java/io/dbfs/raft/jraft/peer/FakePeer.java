package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.google.protobuf.Message;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.wire.WireConnection;
import io.dbfs.rpc.wire.WireKind;
import io.dbfs.rpc.wire.WireServer;
import io.dbfs.rpc.wire.WireService;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Listens in place of a replica, and handles connections as the test specifies. */
public final class FakePeer implements AutoCloseable {
    private final WireServer server;

    /** Handles a connection. */
    interface Behaviour {
        WireService.Exchanges open(WireConnection connection);
    }

    /** Replies to one request. */
    interface Answers {
        Message to(PeerCall call, Message request);
    }

    public FakePeer(String address, Behaviour behaviour) throws IOException {
        server = WireServer.start(HostPort.parse(address).resolve(), List.of(new WireService() {
            @Override
            public WireKind kind() {
                return WireKind.RAFT;
            }

            @Override
            public Exchanges open(WireConnection connection) {
                return behaviour.open(connection);
            }
        }));
    }

    /** Replies to every request immediately. */
    static Behaviour answering(Answers answers) {
        return connection -> header -> {
            PeerFrame frame = PeerFrame.of(header, connection);
            PeerCall call = frame.call();
            reply(connection, frame, answers.to(call, frame.requestTo(call)));
        };
    }

    /** Reads nothing after the first header. The connection stays open until this peer is closed. */
    public static Behaviour deaf() {
        return connection -> header -> {
            synchronized (connection) {
                try {
                    connection.wait();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            }
        };
    }

    /** Replies as a replica without log entries that accepts none. Counts the empty entries that it receives. */
    public static Behaviour aliveButBehind(AtomicInteger emptyEntries) {
        return connection -> header -> {
            PeerFrame frame = PeerFrame.of(header, connection);
            PeerCall call = frame.call();
            if (call == PeerCall.APPEND_ENTRIES) {
                AppendEntriesRequest request = (AppendEntriesRequest) frame.requestTo(call);
                request.getEntriesList().stream()
                        .filter(entry -> entry.getType() == EntryType.ENTRY_TYPE_DATA && entry.getDataLen() == 0)
                        .forEach(entry -> emptyEntries.incrementAndGet());
                if (request.getEntriesCount() == 0) {
                    reply(connection, frame, nothingBut(request));
                }
            } else {
                reply(
                        connection,
                        frame,
                        ErrorResponse.newBuilder().setErrorCode(0).build());
            }
        };
    }

    private static AppendEntriesResponse nothingBut(AppendEntriesRequest request) {
        return AppendEntriesResponse.newBuilder()
                .setTerm(request.getTerm())
                .setSuccess(!request.hasData() || request.getPrevLogIndex() == 0)
                .setLastLogIndex(0)
                .build();
    }

    static void reply(WireConnection connection, PeerFrame request, Message reply) throws IOException {
        PeerFrame.reply(request.id(), request.call(), reply).reply(connection);
    }

    @Override
    public void close() {
        server.close();
    }
}
