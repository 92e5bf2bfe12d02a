package io.dbfs.supernode.quota;

import io.dbfs.common.InodeId;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.text.ByteText;
import io.dbfs.names.state.QuotaTable;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.proto.QuotaSummary;
import io.dbfs.proto.QuotaUsage;
import io.dbfs.proto.SetQuotaReply;
import io.dbfs.proto.SetQuotaRequest;
import io.dbfs.supernode.group.SupernodeState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Visits all quotas on the leader, to find those that are nearly full and those of removed directories. Thread-safe. */
public final class QuotaMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(QuotaMonitor.class);
    private static final double NEARLY_FULL = 0.9;
    private static final int REPORTED_MAX = 100;

    /** Bounds the number of time series. The fullest quotas are exported. */
    private static final int MEASURED_MAX = 1000;

    /** One visit takes a second for each this many quotas, so that its cost for each second is bounded. */
    private static final int QUOTAS_PER_TICK = 5000;

    private static final int REMOVED_MAX = 100;

    private final SupernodeState state;
    private final Usage usage;
    private volatile QuotaSummary summary = QuotaSummary.getDefaultInstance();
    private volatile List<QuotaUsage> fullest = List.of();
    private int ticksLeft;

    public QuotaMonitor(SupernodeState state, Usage usage) {
        this.state = state;
        this.usage = usage;
    }

    public QuotaSummary summary() {
        return summary;
    }

    /** To be called once a second, by one thread. */
    public void tick() {
        if (!state.leads()) {
            fullest = List.of();
            summary = QuotaSummary.getDefaultInstance();
        } else if (--ticksLeft < 0) {
            summary = state.readHere(names -> usage.read(counted -> visit(new UsageQueries(names, counted))));
        }
    }

    private QuotaSummary visit(UsageQueries queries) {
        List<QuotaUsage> all = new ArrayList<>();
        List<QuotaSubject> removed = new ArrayList<>();
        queries.names().quotas().after(QuotaSubject.getDefaultInstance(), quota -> {
            QuotaSubject subject = quota.getSubject();
            if (subject.getKind() == QuotaSubject.Kind.DIRECTORY
                    && queries.names().inode(new InodeId(subject.getId())).isEmpty()) {
                removed.add(subject);
            } else {
                all.add(Usage.of(quota, queries.usage()));
            }
            return true;
        });
        ticksLeft = all.size() / QUOTAS_PER_TICK;
        removed.stream().limit(REMOVED_MAX).forEach(this::remove);
        List<QuotaUsage> found = all.stream()
                .sorted(Comparator.comparingDouble(QuotaTable::fullness).reversed())
                .limit(MEASURED_MAX)
                .flatMap(each -> queries.described(each.getQuota()).stream())
                .toList();
        fullest = found;
        return QuotaSummary.newBuilder()
                .setSettings(queries.names().quotas().settings())
                .setCounted(queries.usage().isPresent())
                .addAllNearlyFull(found.stream()
                        .filter(each -> QuotaTable.fullness(each) >= NEARLY_FULL)
                        .limit(REPORTED_MAX)
                        .toList())
                .build();
    }

    private void remove(QuotaSubject directory) {
        CompletableFuture<SetQuotaReply> _ = state.setQuota(SetQuotaRequest.newBuilder()
                        .setSubject(directory)
                        .setBytes(0)
                        .setInodes(0)
                        .build())
                .whenComplete((reply, failure) -> {
                    if (failure != null) {
                        LOG.info(
                                "removing the quota of a removed directory failed and will be retried: {}",
                                failure.toString());
                    }
                });
    }

    /** Returns "/path", "user 1000" or "group 100". */
    public static String name(QuotaUsage usage) {
        QuotaSubject subject = usage.getQuota().getSubject();
        return subject.getKind() == QuotaSubject.Kind.DIRECTORY
                ? ByteText.toUnicode(ByteText.decode(usage.getPath()))
                : subject.getKind().name().toLowerCase(Locale.ROOT) + " " + subject.getId();
    }

    public void describe(Metrics metrics) {
        gauge(
                metrics,
                "dbfs_quota_used_bytes",
                "Allocated bytes that count against a quota.",
                each -> QuotaTable.usedBytes(each.getUsed()));
        gauge(
                metrics,
                "dbfs_quota_limit_bytes",
                "The limit of a quota in bytes, or 0 for none.",
                each -> each.getQuota().getBytes());
        gauge(
                metrics,
                "dbfs_quota_used_inodes",
                "Inodes that count against a quota.",
                each -> QuotaTable.usedInodes(each.getUsed()));
        gauge(
                metrics,
                "dbfs_quota_limit_inodes",
                "The limit of a quota in inodes, or 0 for none.",
                each -> each.getQuota().getInodes());
    }

    private void gauge(Metrics metrics, String name, String help, ToLongFunction<QuotaUsage> figure) {
        metrics.gauges(
                name,
                help,
                values -> fullest.stream()
                        .filter(QuotaUsage::hasUsed)
                        .forEach(each -> values.add(figure.applyAsLong(each), "quota", name(each))));
    }
}
