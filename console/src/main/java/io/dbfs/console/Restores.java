package io.dbfs.console;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.files.RestoreProgress;
import io.grpc.Context;
import io.grpc.Context.CancellableContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The restores of one session. They run in the background, because they can take longer than a request may. Thread-safe. */
final class Restores implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Restores.class);
    private static final ThreadFactory THREADS = DaemonThreads.factory("console-restore");

    /** Each occupies a thread. */
    private static final int RUNNING_MAX = 2;

    private static final int LISTED_MAX = 20;

    private final Duration wait;
    private final CancellableContext session = Context.ROOT.withCancellation();
    private final List<Job> jobs = new ArrayList<>();

    /** A call of a gateway, which ends when the current gRPC context is cancelled. */
    interface Call {
        /** Returns the totals. */
        RestoreProgress run(Consumer<RestoreProgress> progress);
    }

    /** @param wait how long {@link #start} waits for the result */
    Restores(Duration wait) {
        this.wait = wait;
    }

    /**
     * Starts a restore, and returns its state as a JSON object.
     *
     * @throws ConsoleRefusal if too many are running, or if it fails at once
     */
    String start(Call call) {
        Job job = add();
        THREADS.newThread(() -> job.run(call)).start();
        boolean hasEnded = Uninterruptibles.awaitUninterruptibly(job.ended, wait);
        ConsoleRefusal failure = job.failure;
        if (hasEnded && failure != null) {
            throw failure;
        }
        return job.toJson().toString();
    }

    private synchronized Job add() {
        if (jobs.stream().filter(Job::isRunning).count() >= RUNNING_MAX) {
            throw new ConsoleRefusal(
                    Refused.CONFLICT,
                    "this session is already running " + RUNNING_MAX + " restores; wait for one to finish");
        }
        if (jobs.size() >= LISTED_MAX) {
            jobs.stream().filter(job -> !job.isRunning()).findFirst().ifPresent(jobs::remove);
        }
        Job job = new Job(UUID.randomUUID().toString(), session.withCancellation());
        jobs.add(job);
        return job;
    }

    /** Returns the running and the most recent restores as a JSON array, oldest first. */
    synchronized String list() {
        JsonArray listed = new JsonArray();
        jobs.forEach(job -> listed.add(job.toJson()));
        return listed.toString();
    }

    /** Cancels a restore unless it has ended, and returns its state as a JSON object. */
    synchronized String cancel(String id) {
        Job job = jobs.stream()
                .filter(candidate -> candidate.id.equals(id))
                .findFirst()
                .orElseThrow(
                        () -> new ConsoleRefusal(Refused.NOT_FOUND, "this session has no restore with the ID " + id));
        job.context.cancel(null);
        return job.toJson().toString();
    }

    /** Cancels the running restores, because the session's rights end. */
    @Override
    public void close() {
        session.cancel(null);
    }

    private static final class Job {
        private final String id;
        private final CancellableContext context;
        private final CountDownLatch ended = new CountDownLatch(1);
        private volatile RestoreProgress progress = RestoreProgress.getDefaultInstance();
        private volatile String outcome = "failed";
        private volatile @Nullable ConsoleRefusal failure;

        Job(String id, CancellableContext context) {
            this.id = id;
            this.context = context;
        }

        void run(Call call) {
            try {
                outcome = Refused.from(() -> {
                    context.run(() -> progress = call.run(latest -> progress = latest));
                    return "done";
                });
            } catch (ConsoleRefusal refusal) {
                if (context.isCancelled()) {
                    outcome = "cancelled";
                } else {
                    failure = refusal;
                }
            } catch (RuntimeException e) {
                LOG.error("a restore of the console failed", e);
                failure = new ConsoleRefusal(Refused.CONFLICT, "internal error; see the log of the supernode");
            } finally {
                context.cancel(null);
                ended.countDown();
            }
        }

        boolean isRunning() {
            return ended.getCount() > 0;
        }

        JsonObject toJson() {
            JsonObject json = new JsonObject();
            json.addProperty("id", id);
            json.addProperty("state", isRunning() ? "running" : outcome);
            ConsoleRefusal refusal = failure;
            json.addProperty("error", refusal == null ? null : refusal.getMessage());
            RestoreProgress latest = progress;
            json.addProperty("files", latest.getFiles());
            json.addProperty("directories", latest.getDirectories());
            json.addProperty("shared_bytes", latest.getSharedBytes());
            json.addProperty("copied_bytes", latest.getCopiedBytes());
            return json;
        }
    }
}
