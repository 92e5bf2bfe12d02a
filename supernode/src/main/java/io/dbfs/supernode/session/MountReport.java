package io.dbfs.supernode.session;

import io.dbfs.proto.Activity;
import io.dbfs.proto.DaemonRestarts;
import io.dbfs.proto.KeepAliveRequest;
import io.dbfs.proto.ProcessFigures;
import io.dbfs.proto.SlowOperation;
import io.dbfs.support.host.ProcessProbe;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The contents of a mount's last keep-alive.
 *
 * @param slow up to 100 operations that have waited for longer than a second
 * @param activity has at most 200 samples
 * @param version the current daemon's version, which a reload may have changed during the session; empty if unknown
 * @param restarts empty if the mount has no keeper
 */
public record MountReport(
        ProcessFigures process,
        List<SlowOperation> slow,
        Activity activity,
        OptionalLong quotaRevision,
        String version,
        Optional<DaemonRestarts> restarts) {
    static final MountReport NONE = new MountReport(
            ProcessFigures.getDefaultInstance(),
            List.of(),
            Activity.getDefaultInstance(),
            OptionalLong.empty(),
            "",
            Optional.empty());

    private static final int SLOW_MAX = 100;
    private static final int SAMPLES_MAX = 200;
    private static final int TEXT_MAX = 200;

    public MountReport {
        slow = List.copyOf(slow);
    }

    /** Creates the report of a keep-alive that has just arrived. */
    public static MountReport of(KeepAliveRequest request, InstantSource clock) {
        return new MountReport(
                ProcessProbe.received(request.getProcess(), clock),
                request.getSlowList().stream()
                        .limit(SLOW_MAX)
                        .map(MountReport::shortened)
                        .toList(),
                bounded(request.getActivity()),
                request.hasQuotaRevision() ? OptionalLong.of(request.getQuotaRevision()) : OptionalLong.empty(),
                shortened(request.getVersion()),
                request.hasRestarts() ? Optional.of(request.getRestarts()) : Optional.empty());
    }

    private static Activity bounded(Activity activity) {
        return activity.getSamplesCount() <= SAMPLES_MAX
                ? activity
                : activity.toBuilder()
                        .clearSamples()
                        .addAllSamples(activity.getSamplesList().subList(0, SAMPLES_MAX))
                        .build();
    }

    private static SlowOperation shortened(SlowOperation operation) {
        return operation.toBuilder()
                .setOperation(shortened(operation.getOperation()))
                .setWaitsFor(shortened(operation.getWaitsFor()))
                .build();
    }

    private static String shortened(String text) {
        return text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX);
    }
}
