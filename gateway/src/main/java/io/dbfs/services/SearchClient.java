package io.dbfs.services;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.proto.FindReply;
import io.dbfs.proto.FindRequest;
import io.dbfs.proto.SearchIndexGrpc;
import io.dbfs.rpc.Channels;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks the search index of a supernode process: the one that answered last or, while that cannot answer, another one. Thread-safe. */
final class SearchClient implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 10;
    /** The index may have to catch up. */
    private static final long FRESH_TIMEOUT_SECONDS = 30;

    private final Supplier<List<String>> supernodes;
    private final Channels channels;
    private volatile int current;

    /**
     * @param supernodes returns host:port of each known supernode process; never none
     * @param host this host's name: gateways of different hosts begin at different processes
     * @param channels closed with this object
     */
    SearchClient(Supplier<List<String>> supernodes, String host, Channels channels) {
        this.channels = channels;
        this.supernodes = supernodes;
        current = Math.floorMod(host.hashCode(), supernodes.get().size());
    }

    /**
     * One page of names; blocks.
     *
     * @throws FsException EAGAIN if the index of every process that can be reached is being built or has too much to do; ETIMEDOUT if none
     *     can be reached; what else the index refuses a request for
     */
    FindReply find(FindRequest request) {
        List<String> known = supernodes.get();
        int first = current;
        FsException busy = null;
        StatusRuntimeException lost = null;
        for (int i = 0; i < known.size(); i++) {
            int asked = (first + i) % known.size();
            try {
                FindReply reply = ask(known.get(asked), request);
                current = asked;
                return reply;
            } catch (FsException e) {
                if (e.errno() != Errno.EAGAIN) {
                    throw e;
                }
                busy = e;
            } catch (StatusRuntimeException e) {
                // The process is unreachable, or runs a release without an index.
                lost = e;
            }
        }
        throw busy == null ? unreachable(lost) : busy;
    }

    private FindReply ask(String supernode, FindRequest request) {
        FindReply reply = SearchIndexGrpc.newBlockingStub(channels.control(supernode))
                .withDeadlineAfter(request.getFresh() ? FRESH_TIMEOUT_SECONDS : TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .find(request);
        Refusals.check(reply.getRefusal());
        return reply;
    }

    private static FsException unreachable(@Nullable StatusRuntimeException last) {
        return new FsException(
                Errno.ETIMEDOUT,
                "no supernode can search now"
                        + (last == null ? "" : " (" + last.getStatus().getCode() + ")"));
    }

    @Override
    public void close() {
        channels.close();
    }
}
