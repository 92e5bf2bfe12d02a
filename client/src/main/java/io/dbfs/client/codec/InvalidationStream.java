package io.dbfs.client.codec;

import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.Invalidations;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ChangesGrpc;
import io.dbfs.proto.WatchReply;
import io.dbfs.proto.WatchRequest;
import io.dbfs.rpc.TransportFailures;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An invalidation stream from one process of a group. Requests must be sent by one thread at a time. */
public final class InvalidationStream {
    private final Listener listener;
    private volatile @Nullable ClientCallStreamObserver<WatchRequest> requests;
    private volatile boolean started;

    /** Called by one network thread at a time; must not block. */
    public interface Listener {
        void received(Invalidations invalidations);

        /** The process does not lead the group. {@code leader} does; empty when unknown. The stream has ended. */
        void notLeading(String leader);

        /** The stream has ended. */
        void ended(String why);
    }

    public InvalidationStream(Listener listener) {
        this.listener = listener;
    }

    /** Opens the stream. Call once. */
    public void open(Channel channel) {
        ChangesGrpc.newStub(channel).watch(new Replies());
        started = true;
    }

    /** Whether requests can be sent. */
    public boolean isOpen() {
        return started;
    }

    /**
     * Sends a ping.
     *
     * @param session of the mount, the same in every request; its own changes are not sent to it
     * @param ping counts up from 1
     * @param acknowledged the last invalidation up to which all are applied in every cache of the mount
     * @param unused directories whose names the group need not invalidate one by one any more
     */
    public void ping(long session, long ping, long acknowledged, List<InodeId> unused) {
        ClientCallStreamObserver<WatchRequest> stream = requests;
        if (stream != null) {
            stream.onNext(WatchRequest.newBuilder()
                    .setSession(session)
                    .setPing(ping)
                    .setAcknowledged(acknowledged)
                    .setReportsCachedInodes(true)
                    .addAllUnusedDirectories(unused.stream().map(InodeId::value).toList())
                    .build());
        }
    }

    public void cancel(String why) {
        ClientCallStreamObserver<WatchRequest> stream = requests;
        if (stream != null) {
            stream.cancel(why, null);
        }
    }

    private final class Replies implements ClientResponseObserver<WatchRequest, WatchReply> {
        @Override
        public void beforeStart(ClientCallStreamObserver<WatchRequest> stream) {
            requests = stream;
        }

        @Override
        public void onNext(WatchReply reply) {
            if (Refusals.refused(reply.getRefusal())) {
                listener.notLeading(reply.getRefusal().getLeader());
            } else {
                listener.received(invalidations(reply));
            }
        }

        @Override
        public void onError(Throwable failure) {
            listener.ended(TransportFailures.reason(Status.fromThrowable(failure)));
        }

        @Override
        public void onCompleted() {
            listener.ended("the server ended the stream");
        }
    }

    private static Invalidations invalidations(WatchReply reply) {
        return new Invalidations(
                reply.getPing(),
                reply.getNumber(),
                reply.getEverything(),
                reply.getInodesList().stream().map(InodeId::new).toList(),
                reply.getEntriesList().stream()
                        .map(entry -> new EntryName(
                                new InodeId(entry.getParent()),
                                Name.of(entry.getName().toByteArray())))
                        .toList(),
                reply.getDirectoriesList().stream().map(InodeId::new).toList(),
                reply.getPermissionsList().stream().map(InodeId::new).collect(Collectors.toSet()));
    }
}
