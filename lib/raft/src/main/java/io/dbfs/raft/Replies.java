package io.dbfs.raft;

import com.google.protobuf.MessageLite;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.machine.OutcomeExpiredException;
import io.dbfs.machine.UnknownOutcomeException;
import io.dbfs.proto.Refusal;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the result of a request as its reply, and maps failures to refusals. Thread-safe. */
public final class Replies {
    private static final Logger LOG = LoggerFactory.getLogger(Replies.class);

    private final Function<Optional<String>, String> leader;
    private final BiFunction<String, Throwable, String> unexpected;

    /**
     * @param leader returns "host:port" of the leader's API, or an empty string; is given the leader's Raft address if a failure names it
     * @param unexpected returns the message for the client when an operation fails unexpectedly
     */
    public Replies(Function<Optional<String>, String> leader, BiFunction<String, Throwable, String> unexpected) {
        this.leader = leader;
        this.unexpected = unexpected;
    }

    /** Sends the future's value or, if it fails, a reply of the prototype's type with the refusal. */
    public <R extends MessageLite> void send(
            String operation, CompletableFuture<R> reply, R prototype, StreamObserver<R> client) {
        send(reply, client, failure -> Refusals.reply(prototype, refusal(operation, failure)));
    }

    /** The same for an operation whose name is built only if it fails. */
    public <R extends MessageLite> void send(
            Supplier<String> operation, CompletableFuture<R> reply, R prototype, StreamObserver<R> client) {
        send(reply, client, failure -> Refusals.reply(prototype, refusal(operation.get(), failure)));
    }

    /** Sends the future's value, or {@code refuse} applied to its failure. */
    @SuppressWarnings("FutureReturnValueIgnored") // The stage handles every outcome.
    public static <R> void send(CompletableFuture<R> reply, StreamObserver<R> client, Function<Throwable, R> refuse) {
        reply.whenComplete((value, failure) -> send(failure == null ? value : refuse.apply(failure), client));
    }

    /** Sends a reply and ends the call. */
    public static <R> void send(R reply, StreamObserver<R> client) {
        client.onNext(reply);
        client.onCompleted();
    }

    /** A refusal that redirects the client to the leader. */
    public Refusal notLeader() {
        return Refusals.notLeader(leader.apply(Optional.empty()));
    }

    /** Maps a failure of the group, or an {@link FsException}, to the refusal that the client receives. */
    public Refusal refusal(String operation, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof FsException expected) {
            return Refusals.of(expected);
        }
        if (cause instanceof NotLeaderException elsewhere) {
            return Refusals.notLeader(leader.apply(Optional.of(elsewhere.leaderRaftAddress())));
        }
        if (cause instanceof UnknownOutcomeException) {
            // The client retries the same operation at the leader; if it was applied, it gets the recorded outcome.
            return notLeader();
        }
        if (cause instanceof OutcomeExpiredException) {
            // Happens only if a client breaks its own sequence of requests; the outcome is unknown.
            LOG.warn("{} failed: {}", operation, cause.getMessage());
            return Refusals.of(Errno.EIO, String.valueOf(cause.getMessage()));
        }
        LOG.error("{} failed", operation, cause);
        return Refusals.of(Errno.EIO, unexpected.apply(operation, cause));
    }
}
