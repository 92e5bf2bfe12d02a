package io.dbfs.client.connection;

import io.dbfs.client.codec.CommandCall;
import io.dbfs.common.FsException;
import io.dbfs.common.takeover.Intent;
import io.dbfs.rpc.leader.GroupCalls;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A command that keeps its id after a timeout. Each call of {@link #get} sends it again until it has an outcome, and the group
 * applies it only once. Thread-safe; blocks.
 */
final class ResumableCommand<R> implements Supplier<R> {
    private final OpStamps stamps;
    private final GroupCalls calls;
    private final Encoder<R> encoder;
    private final Intent intent;
    /** Held during an attempt. It guards the fields below. */
    private final ReentrantLock lock = new ReentrantLock();

    private OpStamps.@Nullable Stamp stamp;
    private @Nullable R outcome;
    private @Nullable FsException refusal;

    /** Builds the request for each attempt, because its capabilities expire. */
    @FunctionalInterface
    interface Encoder<R> {
        R encodeAndSend(Function<CommandCall<?, R>, R> sender);
    }

    ResumableCommand(Intent intent, OpStamps stamps, GroupCalls calls, Encoder<R> encoder) {
        this.intent = intent;
        this.stamps = stamps;
        this.calls = calls;
        this.encoder = encoder;
    }

    @Override
    public R get() {
        resolve();
        if (refusal != null) {
            throw refusal;
        }
        return Objects.requireNonNull(outcome);
    }

    /** Returns when the command has an outcome or a refusal. */
    private void resolve() {
        calls.deadline().await("an earlier attempt of a commit", lock::tryLock);
        try {
            if (outcome == null && refusal == null) {
                attempt();
            }
        } finally {
            lock.unlock();
        }
    }

    private void attempt() {
        try {
            outcome = encoder.encodeAndSend(this::send);
        } catch (FsException e) {
            if (e.isUnanswered()) {
                throw e;
            }
            refusal = e;
        } finally {
            if (stamp != null) {
                conclude(stamp);
            }
        }
    }

    private void conclude(OpStamps.Stamp used) {
        if (outcome != null) {
            used.end();
        } else if (refusal != null) {
            used.failed(refusal);
            used.end();
        } else {
            used.suspend(this::resolve);
        }
    }

    private R send(CommandCall<?, R> command) {
        if (stamp == null) {
            stamp = stamps.stamp(intent, command);
        }
        return stamp.send(calls, command);
    }
}
