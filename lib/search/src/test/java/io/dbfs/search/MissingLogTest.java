package io.dbfs.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.Message;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.FollowRequest;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.Refusal;
import io.dbfs.rpc.leader.GroupLogs;
import io.dbfs.rpc.leader.LogFollower;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Following a group whose first replica has not applied the feature level that begins the change log. */
final class MissingLogTest extends ScriptedServers {
    private static final String LAGGING = "127.0.0.1:1";
    private static final String CURRENT = "127.0.0.1:2";

    MissingLogTest() {
        super(List.of(LAGGING, CURRENT));
    }

    @Test
    void aConsumerThatExpectsALogContinuesAtTheNextReplica() throws Exception {
        assertEquals(Optional.empty(), firstOutcome(true));
    }

    @Test
    void anotherConsumerLearnsThatThereIsNoLog() throws Exception {
        assertEquals(Optional.of(Errno.EOPNOTSUPP), firstOutcome(false));
    }

    /** Returns empty if a reply arrives before the stream ends. */
    private Optional<Errno> firstOutcome(boolean expectsLog) throws Exception {
        CompletableFuture<Optional<Errno>> outcome = new CompletableFuture<>();
        LogFollower.Consumer consumer = new LogFollower.Consumer() {
            @Override
            public void onReply(FollowReply reply) {
                outcome.complete(Optional.empty());
            }

            @Override
            public void onEnd(FsException reason) {
                outcome.complete(Optional.of(reason.errno()));
            }

            @Override
            public boolean expectsLog() {
                return expectsLog;
            }
        };
        groups.refresh();
        try (LogFollower follower = groups.follow(GroupLogs.NAMES, FollowRequest.getDefaultInstance(), consumer)) {
            follower.start();
            return outcome.get(1, TimeUnit.MINUTES);
        }
    }

    @Override
    Optional<Message.Builder> answer(String server, MethodDescriptor<?, ?> method) {
        if ("GetRoutes".equals(method.getBareMethodName())) {
            return Optional.of(GetRoutesReply.newBuilder());
        }
        FollowReply.Builder reply = FollowReply.newBuilder();
        return Optional.of(
                server.equals(LAGGING)
                        ? reply.setRefusal(Refusal.newBuilder().setErrno(Errno.EOPNOTSUPP.code()))
                        : reply);
    }
}
