package io.dbfs.s3;

import com.google.common.collect.Comparators;
import io.dbfs.common.FsException;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.proto.S3LifecycleRecord;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.store.Bucket;
import io.dbfs.s3.store.BucketLifecycle;
import io.dbfs.s3.store.Buckets;
import io.dbfs.s3.store.UserTree;
import io.dbfs.services.GatewayFiles;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.ServiceUser;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the lifecycle rules of all buckets. Used by one thread at a time. */
final class ObjectExpiry {
    /** How often the rules of a bucket are applied, by any of the endpoints. */
    static final Duration INTERVAL = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(ObjectExpiry.class);
    private static final int BUCKETS_AT_ONCE = 1000;

    private final Supplier<GatewayFiles> files;
    private final FilePath root;
    private final S3Audit audit;
    private final InstantSource clock;
    private final LongAdder expired = new LongAdder();

    ObjectExpiry(Supplier<GatewayFiles> files, FilePath root, S3Audit audit, InstantSource clock) {
        this.files = files;
        this.root = root;
        this.audit = audit;
        this.clock = clock;
    }

    void describe(Metrics metrics) {
        metrics.counter("dbfs_s3_expired_objects_total", "Objects deleted by lifecycle rules.", expired::sum);
    }

    /** Applies the rules that are due. Failures are logged, and the next run tries again. */
    void run() {
        try {
            Buckets all = bucketsOf(ServiceUser.ROOT);
            for (List<Bucket> page = all.list("", "", BUCKETS_AT_ONCE);
                    !page.isEmpty();
                    page = all.list("", page.get(page.size() - 1).name(), BUCKETS_AT_ONCE)) {
                page.stream().takeWhile(bucket -> continues()).forEach(this::expire);
            }
        } catch (RuntimeException e) {
            LOG.warn("S3 lifecycle rules will be applied later: {}", e.toString());
        }
    }

    private void expire(Bucket bucket) {
        try {
            BucketLifecycle lifecycle = new BucketLifecycle(bucket);
            Optional<S3LifecycleRecord> rules = lifecycle.get();
            if (rules.isPresent()) {
                // One clock that is ahead must not delete anything, so this host and the supernode have to agree.
                lifecycle
                        .claim(clock.instant(), INTERVAL)
                        .ifPresent(supernodeTime ->
                                apply(bucket.name(), rules.get(), Comparators.min(supernodeTime, clock.instant())));
            }
        } catch (FsException | S3Exception e) {
            LOG.warn("cannot apply the lifecycle rules of {}: {}", bucket.path(), e.getMessage());
        }
    }

    /** Acts as the user who has set the rules, so that they cannot delete what that user could not. */
    void apply(String bucket, S3LifecycleRecord rules, Instant now) {
        BucketLifecycle lifecycle = new BucketLifecycle(
                bucketsOf(files.get().users().named(rules.getUser())).get(bucket));
        for (S3LifecycleRecord.Rule rule : rules.getRulesList()) {
            // Rules that are deleted or changed during a long run stop at once.
            long deleted = rule.getEnabled()
                    ? lifecycle.apply(
                            rule, now, () -> continues() && lifecycle.get().equals(Optional.of(rules)))
                    : 0;
            if (deleted > 0) {
                expired.add(deleted);
                audit.expired(rules.getUser(), bucket, deleted);
            }
        }
    }

    private Buckets bucketsOf(ServiceUser user) {
        return new Buckets(new UserTree(files.get(), user), root);
    }

    private static boolean continues() {
        return !Thread.currentThread().isInterrupted();
    }
}
