package io.dbfs.test.thrasher;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What has happened in one round, and which errors the manual therefore allows. Thread-safe. */
final class Round {
    /** An event that allows calls to fail. */
    enum Event {
        /** A cluster has failed over, so files may have returned to earlier versions. */
        FAILOVER,
        /** The serving side of a mirror pair has changed, which releases all locks. */
        SWITCH,
        /** The supernode or too many nodes lack space. */
        NO_SPACE,
        /** All replicas of an uncommitted chunk may have lost power, or their nodes were removed. */
        UNCOMMITTED_LOSS,
        /** A disk is lost, so no further replica may be damaged. */
        DISK_LOSS,
        /** An action stops servers or changes leaders. */
        MAINTENANCE
    }

    private final Set<Event> events = ConcurrentHashMap.newKeySet();
    private final Set<ClientMount> crashed = ConcurrentHashMap.newKeySet();
    private final Set<Site.Host> disconnected = ConcurrentHashMap.newKeySet();
    private final List<FaultKind> faults = new CopyOnWriteArrayList<>();
    private volatile int healed;
    private volatile boolean isOver;

    void record(Event event) {
        events.add(event);
    }

    boolean had(Event event) {
        return events.contains(event);
    }

    void injected(FaultKind fault) {
        faults.add(fault);
    }

    void healedAll() {
        healed = faults.size();
    }

    /** Returns a supplier of the faults that have been in effect at any time from now on. */
    Supplier<Set<FaultKind>> watchFaults() {
        int first = healed;
        return () -> faults.stream().skip(first).collect(Collectors.toSet());
    }

    void crashed(ClientMount mount) {
        crashed.add(mount);
    }

    boolean hasCrashed(ClientMount mount) {
        return crashed.contains(mount);
    }

    /** Records that the clients of a host may be unable to renew their leases. */
    void disconnected(Site.Host host) {
        disconnected.add(host);
    }

    void end() {
        isOver = true;
    }

    boolean isOver() {
        return isOver;
    }

    /** Whether nothing has happened that could make an administrative command fail. */
    boolean isCalm() {
        return faults.isEmpty() && events.isEmpty();
    }

    /** Whether a step on a mount may fail in this way after this time. */
    boolean allows(CallFailure failure, ClientMount mount, Duration elapsed) {
        // A hard mount has no timeout, but the cluster refuses a chunk whose commit is too late.
        return hasCrashed(mount)
                || (allowsAnywhere(failure, elapsed) && !(mount.isHard() && failure.isOneOf("ETIMEDOUT")));
    }

    boolean allowsWithLock(CallFailure failure, ClientMount mount, Duration elapsed) {
        return allows(failure, mount, elapsed)
                || (failure.isOneOf("ENOLCK") && !mount.isHard() && mayHaveTimedOut(elapsed))
                || (failure.isOneOf("EIO", "ENOLCK") && (had(Event.SWITCH) || disconnected.contains(mount.host())));
    }

    boolean hasReleasedAllLocks() {
        return had(Event.SWITCH) || had(Event.FAILOVER);
    }

    boolean wasDisconnected(Site.Host host) {
        return disconnected.contains(host);
    }

    boolean allowsAtGateway(CallFailure failure, Site.Host host, Duration elapsed) {
        return allowsAnywhere(failure, elapsed)
                || (failure.isOneOf("EIO")
                        && (faults.contains(FaultKind.GATEWAY) || maySessionHaveExpired(host, elapsed)));
    }

    private boolean allowsAnywhere(CallFailure failure, Duration elapsed) {
        return (failure.isOneOf("ENOSPC") && had(Event.NO_SPACE))
                || (failure.isOneOf("EIO") && (had(Event.FAILOVER) || had(Event.UNCOMMITTED_LOSS)))
                || (failure.isOneOf("EIO", "ETIMEDOUT") && mayHaveTimedOut(elapsed));
    }

    private boolean maySessionHaveExpired(Site.Host host, Duration elapsed) {
        return disconnected.contains(host) && elapsed.compareTo(Shape.SESSION_LEASE.dividedBy(2)) >= 0;
    }

    private boolean mayHaveTimedOut(Duration elapsed) {
        return !isCalm() && elapsed.compareTo(Shape.SHORTEST_TIMEOUT) >= 0;
    }
}
