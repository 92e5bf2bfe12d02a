package io.dbfs.raft;

import io.dbfs.machine.KvStore;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.StateView;
import io.dbfs.machine.history.History;
import io.dbfs.proto.ForgetEpochs;
import io.dbfs.proto.HistoryCommand;
import io.dbfs.proto.HistoryOutcome;
import io.dbfs.proto.SweepHistory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proposes sweeps, one at a time, until the records of deleted snapshots are gone. Thread-safe; never blocks. */
public final class HistorySweeper {
    private static final Logger LOG = LoggerFactory.getLogger(HistorySweeper.class);
    private static final HistoryCommand SWEEP = HistoryCommand.newBuilder()
            .setSweep(SweepHistory.getDefaultInstance())
            .build();

    /** The pause between steps leaves the log to clients. */
    private static final Executor PAUSE = CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS, Runnable::run);

    private final ReplicatedGroup group;
    private final AtomicBoolean running = new AtomicBoolean();

    public HistorySweeper(ReplicatedGroup group) {
        this.group = group;
    }

    /** Starts sweeping if this replica leads and there is something to sweep. To be called regularly. */
    public void tick() {
        if (!group.leadership().leads()) {
            return;
        }
        try (StateView view = group.view(KvStore.NEWEST)) {
            if (History.summary(view).getDeletedEpochs() == 0) {
                return;
            }
        }
        if (running.compareAndSet(false, true)) {
            sweep();
        }
    }

    /** Deletes epochs. After a failure, the caller repeats this with its next report. */
    public void forget(List<Long> epochs) {
        HistoryCommand forget = HistoryCommand.newBuilder()
                .setForget(ForgetEpochs.newBuilder().addAllEpochs(epochs))
                .build();
        CompletableFuture<HistoryOutcome> _ = group.changeHistory(forget).whenComplete((outcome, failure) -> {
            if (failure != null) {
                LOG.info("deleting snapshots failed and will be retried: {}", failure.toString());
            }
        });
    }

    private void sweep() {
        CompletableFuture<HistoryOutcome> _ = group.changeHistory(SWEEP).whenComplete((outcome, failure) -> {
            if (failure == null && outcome.getMore()) {
                PAUSE.execute(this::sweep);
                return;
            }
            running.set(false);
            if (failure != null) {
                LOG.info("freeing the space of deleted snapshots failed and will be retried: {}", failure.toString());
            }
        });
    }
}
