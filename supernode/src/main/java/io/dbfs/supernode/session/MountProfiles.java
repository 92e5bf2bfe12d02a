package io.dbfs.supernode.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.SessionId;
import io.dbfs.proto.ProfileReport;
import io.dbfs.proto.ProfileRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Tracks the profiles that administrators request, one per mount at a time, until a minute after they finish.
 * Thread-safe.
 */
public final class MountProfiles {
    private static final Duration DURATION_MAX = Duration.ofHours(1);
    /** A mount that has not completed its profile by then is considered stopped. */
    private static final Duration KEPT = Duration.ofMinutes(1);

    private static final int OPERATIONS_MAX = 50;

    private final LongSupplier nanoTime;

    @GuardedBy("this")
    private final Map<SessionId, Profile> profiles = new HashMap<>();

    private record Profile(ProfileRequest request, long endNanos, ProfileReport report) {}

    /** @param nanoTime a monotonic clock */
    public MountProfiles(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Asks a mount to start profiling at its next renewal. The request ID makes this idempotent.
     *
     * @throws FsException EBUSY while another profile is incomplete; EINVAL if the duration exceeds an hour
     */
    public synchronized void begin(SessionId mount, ProfileRequest request) {
        Duration duration = Duration.ofMillis(Integer.toUnsignedLong(request.getDurationMillis()));
        if (duration.isZero() || duration.compareTo(DURATION_MAX) > 0) {
            throw new FsException(Errno.EINVAL, "duration: " + duration.toMillis() + " ms (expected: at most 1h)");
        }
        long now = nanoTime.getAsLong();
        profiles.values().removeIf(profile -> now - profile.endNanos > 0);
        Profile running = profiles.get(mount);
        if (running != null && running.request.getId() == request.getId()) {
            return;
        }
        if (running != null && !running.report.getComplete()) {
            throw new FsException(Errno.EBUSY, "another profile of this mount is in progress; try again later");
        }
        profiles.put(
                mount, new Profile(request, now + duration.plus(KEPT).toNanos(), ProfileReport.getDefaultInstance()));
    }

    /** A mount has renewed its session with this report; returns the profile that is wanted of it. */
    synchronized Optional<ProfileRequest> renewed(SessionId mount, ProfileReport report) {
        Profile profile = profiles.get(mount);
        if (profile == null || nanoTime.getAsLong() - profile.endNanos > 0) {
            return Optional.empty();
        }
        if (report.getId() == profile.request.getId() && report.getOperationsCount() <= OPERATIONS_MAX) {
            profile = new Profile(profile.request, profile.endNanos, report);
            profiles.put(mount, profile);
        }
        return profile.report.getComplete() ? Optional.empty() : Optional.of(profile.request);
    }

    /**
     * Returns a mount's last report.
     *
     * @throws FsException ENOENT if this process does not know the profile
     */
    public synchronized ProfileReport report(SessionId mount, long id) {
        Profile profile = profiles.get(mount);
        if (profile == null || profile.request.getId() != id) {
            throw new FsException(
                    Errno.ENOENT, "the profile was lost because the supernode leader changed; start again");
        }
        return profile.report;
    }
}
