package io.dbfs.supernode.namespace;

import io.dbfs.machine.FeatureLevel;
import io.dbfs.supernode.group.SupernodeState;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Indexes the names of an earlier release. The leader proposes a few small commands per second, between those of
 * clients. Progress is replicated, so the next leader resumes the work. {@link #tick} is called by one thread.
 */
public final class NameIndexer {
    /** Names in one command: a few milliseconds, which other commands may have to wait. */
    static final int NAMES = 250;
    /** A million names take two minutes and about 10 % of a CPU. */
    static final int COMMANDS = 40;

    private static final Logger LOG = LoggerFactory.getLogger(NameIndexer.class);

    private final SupernodeState state;
    /** A command is under way. */
    private final AtomicBoolean busy = new AtomicBoolean();
    /** An index that was complete once stays so. */
    private boolean complete;

    public NameIndexer(SupernodeState state) {
        this.state = state;
    }

    /** Continues indexing if names are left. It is called about once per second, on followers too. */
    public void tick() {
        if (complete || !state.leads() || state.featureLevel() < FeatureLevel.LOCAL_DECISIONS || busy.get()) {
            return;
        }
        complete = state.readHere(names -> names.index().progress().getComplete());
        if (complete) {
            return;
        }
        busy.set(true);
        CompletableFuture<Void> _ = extend(COMMANDS).handle((all, failure) -> {
            if (failure != null) {
                LOG.warn("indexing names of the previous release will continue later: {}", failure.toString());
            } else if (all) {
                LOG.info("all names of the previous release are indexed");
            }
            busy.set(false);
            return null;
        });
    }

    private CompletableFuture<Boolean> extend(int commands) {
        return state.indexNames(NAMES)
                .thenCompose(
                        all -> all || commands == 1 ? CompletableFuture.completedFuture(all) : extend(commands - 1));
    }
}
