package io.dbfs.cluster.leader.group;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.refusal.Refusals;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.machine.OutcomeExpiredException;
import io.dbfs.machine.UnknownOutcomeException;
import io.dbfs.proto.Refusal;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts the outcome of a request into its reply. */
public final class ContentsReplies {
    private static final Logger LOG = LoggerFactory.getLogger(ContentsReplies.class);

    private final ApiLocator locator;

    public ContentsReplies(ApiLocator locator) {
        this.locator = locator;
    }

    /** Sends the future's value, or {@code refused} applied to its failure. */
    @SuppressWarnings("FutureReturnValueIgnored") // The stage handles every outcome.
    public <T> void send(
            String operation, CompletableFuture<T> reply, Function<Refusal, T> refused, StreamObserver<T> observer) {
        reply.whenComplete((value, failure) -> {
            observer.onNext(failure == null ? value : refused.apply(refusal(operation, failure)));
            observer.onCompleted();
        });
    }

    /** A refusal that redirects the client to the leader. */
    public Refusal notLeader() {
        return Refusals.notLeader(locator.leaderAddress().orElse(""));
    }

    /** Maps a failure to the refusal sent to the client. */
    public Refusal refusal(String operation, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof NotLeaderException || cause instanceof UnknownOutcomeException) {
            // The outcome is unknown; a retry with the same request id is applied once.
            return notLeader();
        }
        if (cause instanceof FsException expected) {
            return Refusals.of(expected);
        }
        if (cause instanceof OutcomeExpiredException) {
            return Refusals.of(Errno.EIO, String.valueOf(cause.getMessage()));
        }
        LOG.error("{} failed", operation, cause);
        return Refusals.of(Errno.EIO, operation + ": " + cause);
    }
}
