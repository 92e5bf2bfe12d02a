package io.dbfs.client.connection;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.client.codec.CapabilityCalls;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.security.CapabilityKeys;
import io.dbfs.common.security.SignedCapability;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.leader.RemoteCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the file capabilities of a mount that is limited to an export. The supernode issues them, and every request to
 * a cluster includes them. A mount of the whole tree needs none. Thread-safe; blocks during requests.
 */
final class FileCapabilities {
    static final int FILES_MAX = 50_000;
    private static final int REQUEST_MAX = 1000;
    /** A capability is renewed after its validity divided by this number, because the cluster's clock may be ahead. */
    private static final int RENEWAL_DIVISOR = 2;
    /** How long a request may wait for the supernode while the cached capabilities are still valid. */
    private static final Duration RENEWAL_TIMEOUT = Duration.ofSeconds(2);
    /** How long the renewal of valid capabilities is suspended after the supernode has failed to reply. */
    private static final Duration RENEWAL_PAUSE = Duration.ofSeconds(30);

    /** Null if this mount needs no capabilities. */
    private final @Nullable GroupCalls supernode;

    private final LongSupplier nanoTime;
    private final Cache<Subject, Held> held =
            Caffeine.newBuilder().maximumSize(FILES_MAX).build();

    /** Valid capabilities are not renewed before this time. */
    private volatile long pausedUntilNanos;

    private record Held(SignedCapability capability, long renewNanos, long endNanos) {
        static Held of(SignedCapability capability, long nowNanos, Duration validity) {
            return new Held(capability, nowNanos + validity.toNanos() / RENEWAL_DIVISOR, nowNanos + validity.toNanos());
        }
    }

    private FileCapabilities(@Nullable GroupCalls supernode, LongSupplier nanoTime) {
        this.supernode = supernode;
        this.nanoTime = nanoTime;
        this.pausedUntilNanos = nanoTime.getAsLong();
    }

    /** Returns an instance for a mount that may use the whole tree. */
    static FileCapabilities unneeded() {
        return new FileCapabilities(null, () -> 0);
    }

    /** Returns an instance for a mount that is limited to an export. */
    static FileCapabilities from(GroupCalls supernode, LongSupplier nanoTime) {
        return new FileCapabilities(supernode, nanoTime);
    }

    /**
     * Sends a request with one capability per file, in order, or with none if this mount needs none. If the cluster
     * rejects them because keys or clocks have changed, the request is retried once with new ones.
     *
     * @param files is not called if this mount needs no capabilities
     */
    <R> R with(Supplier<List<InodeId>> files, Function<List<SignedCapability>, R> request) {
        return with(0, files, request);
    }

    /** As above, for the files in the snapshot with this epoch. */
    <R> R with(long epoch, Supplier<List<InodeId>> files, Function<List<SignedCapability>, R> request) {
        if (supernode == null) {
            return request.apply(List.of());
        }
        List<InodeId> named = files.get();
        if (named.isEmpty()) {
            return request.apply(List.of());
        }
        try {
            return request.apply(get(supernode, epoch, named));
        } catch (FsException refusal) {
            if (refusal.errno() != Errno.EACCES) {
                throw refusal;
            }
            named.forEach(file -> held.invalidate(new Subject(epoch, file)));
            return request.apply(get(supernode, epoch, named));
        }
    }

    /** Caches a capability that arrived with the reply to another request. */
    void keep(InodeId file, SignedCapability capability) {
        held.put(new Subject(0, file), Held.of(capability, nanoTime.getAsLong(), CapabilityKeys.FILE_LIFETIME));
    }

    private List<SignedCapability> get(GroupCalls calls, long epoch, List<InodeId> files) {
        long now = nanoTime.getAsLong();
        boolean paused = pausedUntilNanos - now > 0;
        Map<InodeId, SignedCapability> known = new HashMap<>();
        List<InodeId> due = new ArrayList<>();
        for (InodeId file : files) {
            Held earlier = held.getIfPresent(new Subject(epoch, file));
            if (earlier != null && earlier.endNanos - now > 0) {
                known.put(file, earlier.capability);
            }
            if (earlier == null || (paused ? earlier.endNanos : earlier.renewNanos) - now <= 0) {
                due.add(file);
            }
        }
        if (!due.isEmpty()) {
            renew(calls, epoch, due, known);
        }
        return files.stream()
                .map(file -> known.getOrDefault(file, SignedCapability.NONE))
                .toList();
    }

    /** Open files can be used for a while without a supernode. */
    private void renew(GroupCalls calls, long epoch, List<InodeId> due, Map<InodeId, SignedCapability> known) {
        boolean valid = known.keySet().containsAll(due);
        long renewalDeadlineNanos = calls.deadlineNanos(RENEWAL_TIMEOUT);
        Function<RemoteCall<CapabilityCalls.Granted>, CapabilityCalls.Granted> sender =
                request -> valid ? calls.call(request, renewalDeadlineNanos) : calls.call(request);
        try {
            for (int from = 0; from < due.size(); from += REQUEST_MAX) {
                fetch(sender, epoch, due.subList(from, Math.min(due.size(), from + REQUEST_MAX)), known);
            }
        } catch (FsException e) {
            if (!valid || e.errno() != Errno.ETIMEDOUT) {
                throw e;
            }
            pausedUntilNanos = nanoTime.getAsLong() + RENEWAL_PAUSE.toNanos();
        }
    }

    private void fetch(
            Function<RemoteCall<CapabilityCalls.Granted>, CapabilityCalls.Granted> sender,
            long epoch,
            List<InodeId> files,
            Map<InodeId, SignedCapability> known) {
        long now = nanoTime.getAsLong();
        CapabilityCalls.Granted granted = sender.apply(CapabilityCalls.get(epoch, files));
        for (int i = 0; i < files.size(); i++) {
            SignedCapability capability = granted.capabilities().get(i);
            known.put(files.get(i), capability);
            if (!capability.isEmpty()) {
                held.put(new Subject(epoch, files.get(i)), Held.of(capability, now, granted.validity()));
            }
        }
    }

    /** A file in a snapshot, or the live file for epoch 0. */
    private record Subject(long epoch, InodeId file) {}
}
