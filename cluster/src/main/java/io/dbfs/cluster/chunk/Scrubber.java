package io.dbfs.cluster.chunk;

import io.dbfs.cluster.chunk.store.ChunkEntry;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.ScrubPass;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and verifies every chunk of a node once in each interval, as fast as the background's bandwidth permits. Used by one thread.
 */
public final class Scrubber {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    /** A restart repeats at most what was verified in this time. */
    private static final Duration SAVE_EVERY = Duration.ofSeconds(30);
    /** A disk that fails altogether must not flood the leader. */
    private static final int UNREPORTED_MAX = 1000;

    private final ChunkStore store;
    private final CopyVerifier verifier;
    private final BadCopies bad;
    private final ScrubProgress progress;
    private final BackgroundBandwidth bandwidth;
    private final Duration interval;
    private final InstantSource clock;
    private Instant saved = Instant.EPOCH;

    public Scrubber(
            ChunkStore store,
            BadCopies bad,
            ScrubProgress progress,
            BackgroundBandwidth bandwidth,
            Duration interval,
            InstantSource clock) {
        this.store = store;
        this.verifier = new CopyVerifier(store, bad, progress);
        this.bad = bad;
        this.progress = progress;
        this.bandwidth = bandwidth;
        this.interval = interval;
        this.clock = clock;
    }

    /**
     * Runs or continues a pass if one is due, until it is complete. Returns earlier when the node closes, or when the leader does not
     * acknowledge what was found; the next call continues. Called about once a second.
     */
    public void tick() {
        if (progress.runningSince().isEmpty()) {
            if (!isDue()) {
                progress.save();
                return;
            }
            var _ = progress.begin(clock.instant());
        }
        try {
            if (pass()) {
                forgetRepaired();
                report(progress.end(clock.instant()));
            }
        } catch (FsException failure) {
            if (failure.errno() != Errno.EINTR) {
                throw failure;
            }
            LOG.debug("the scrub continues after the node's next start");
        } finally {
            progress.save();
        }
    }

    /** A crash can come between a repair and the saving of the progress. */
    private void forgetRepaired() {
        progress.replaced(progress.describe().getWaitingList().stream()
                .map(ChunkId::new)
                .filter(chunk -> !verifier.isDamaged(chunk, bandwidth::take))
                .toList());
    }

    private boolean isDue() {
        // A pass is also due if the clock was set back.
        return progress.lastBegan()
                .filter(began -> Duration.between(began, clock.instant()).abs().compareTo(interval) < 0)
                .isEmpty();
    }

    /** Verifies the chunks after the current position, and returns whether none is left. */
    private boolean pass() {
        Instant began = progress.runningSince().orElseThrow();
        List<ChunkEntry> next = store.following(progress.position());
        while (!next.isEmpty()) {
            for (ChunkEntry chunk : next) {
                if (bad.unreported() >= UNREPORTED_MAX) {
                    return false;
                }
                if (chunk.sealedAt().isAfter(began)) {
                    // The chunk was verified on arrival. Skipping it lets a pass finish even if writes outpace the
                    // scrub.
                    progress.skipped(chunk.id());
                } else {
                    progress.passed(chunk.id(), verifier.verifyStored(chunk.id(), bandwidth::take));
                }
                saveSometimes();
            }
            next = store.following(progress.position());
        }
        return true;
    }

    private void saveSometimes() {
        Instant now = clock.instant();
        if (Duration.between(saved, now).abs().compareTo(SAVE_EVERY) >= 0) {
            progress.save();
            saved = now;
        }
    }

    private void report(ScrubPass pass) {
        Duration took = Duration.ofMillis(pass.getEndedMillis() - pass.getBeganMillis());
        if (pass.getCopies() > 0) {
            LOG.info(
                    "scrub: verified {} chunks of {} bytes in {} s; {} were damaged, {} missing",
                    pass.getCopies(),
                    pass.getBytes(),
                    took.toSeconds(),
                    pass.getDamaged(),
                    pass.getMissing());
        }
        if (took.compareTo(interval) > 0) {
            LOG.warn(
                    "scrub: the pass took {} h (expected: at most `scrub_interval`, {} h); raise `background_bandwidth`",
                    took.toHours(),
                    interval.toHours());
        }
    }
}
