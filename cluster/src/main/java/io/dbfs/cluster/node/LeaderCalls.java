package io.dbfs.cluster.node;

import io.dbfs.cluster.leader.group.ApiLocator;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.refusal.NotLeaderRefusal;
import io.dbfs.common.refusal.Refusals;
import io.dbfs.proto.ChangeLogGrpc;
import io.dbfs.proto.ChangeLogGrpc.ChangeLogBlockingStub;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.ContentsGrpc.ContentsBlockingStub;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.MembersGrpc.MembersBlockingStub;
import io.dbfs.proto.MirrorSourceGrpc;
import io.dbfs.proto.MirrorSourceGrpc.MirrorSourceBlockingStub;
import io.dbfs.proto.Refusal;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.TransportFailures;
import io.dbfs.rpc.wire.call.WireChannel;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Calls from a node to its cluster's leader, which is located first. Blocks. Thread-safe. */
final class LeaderCalls {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int HOPS_MAX = 4;

    private final Channels channels;
    private final List<ApiLocator> locators;
    private volatile String hint = "";

    /** Uses {@code locators} in order to find the leader if no reply has named it. */
    LeaderCalls(Channels channels, List<ApiLocator> locators) {
        this.channels = channels;
        this.locators = List.copyOf(locators);
    }

    /**
     * Calls the leader's service for nodes once, following redirects. Does not retry: the caller repeats the call with its next
     * heartbeat.
     *
     * @throws FsException the leader's refusal; EIO if it was not found or did not answer
     */
    <T> T members(Function<MembersBlockingStub, T> method, Function<T, Refusal> refusal) {
        return call(channel -> method.apply(inTime(MembersGrpc.newBlockingStub(channel))), refusal);
    }

    /** Calls the leader's service for clients once, as {@link #members}. */
    <T> T contents(Function<ContentsBlockingStub, T> method, Function<T, Refusal> refusal) {
        return call(channel -> method.apply(inTime(ContentsGrpc.newBlockingStub(channel))), refusal);
    }

    /** Calls the leader's service for mirrors once, as {@link #members}. */
    <T> T mirrorSource(Function<MirrorSourceBlockingStub, T> method, Function<T, Refusal> refusal) {
        return call(channel -> method.apply(inTime(MirrorSourceGrpc.newBlockingStub(channel))), refusal);
    }

    /** Calls the leader's change log once, as {@link #members}. */
    <T> T changeLog(Function<ChangeLogBlockingStub, T> method, Function<T, Refusal> refusal) {
        return call(channel -> method.apply(inTime(ChangeLogGrpc.newBlockingStub(channel))), refusal);
    }

    private static <S extends AbstractStub<S>> S inTime(S stub) {
        return stub.withOption(WireChannel.TIMEOUT_NANOS, TIMEOUT.toNanos());
    }

    private <T> T call(Function<Channel, T> method, Function<T, Refusal> refusal) {
        for (int hop = 0; hop < HOPS_MAX; hop++) {
            String address = locate();
            try {
                T reply = method.apply(channels.calls(address));
                Refusals.check(refusal.apply(reply));
                hint = address;
                return reply;
            } catch (NotLeaderRefusal elsewhere) {
                if (elsewhere.leader().isEmpty() || elsewhere.leader().equals(address)) {
                    break;
                }
                hint = elsewhere.leader();
            } catch (StatusRuntimeException unreachable) {
                hint = "";
                throw new FsException(
                        Errno.EIO, address + ": " + TransportFailures.reason(unreachable.getStatus()), unreachable);
            }
        }
        hint = "";
        throw new FsException(Errno.EIO, "no leader of the cluster");
    }

    private String locate() {
        if (!hint.isEmpty()) {
            return hint;
        }
        return locators.stream()
                .map(ApiLocator::leaderAddress)
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow(() -> new FsException(Errno.EIO, "no leader of the cluster is known"));
    }
}
