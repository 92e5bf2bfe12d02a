package io.dbfs.daemon.keeper;

import io.dbfs.daemon.keeper.KeeperSocket.Message;
import io.dbfs.daemon.keeper.KeeperSocket.Verb;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A keeper's side of its {@link HostKeeper}. Without one, the keeper is always the owner of its mount, and nothing is sent. Used by the
 * keeper's thread.
 */
final class HostKeeperLink {

    /** Much longer than the 30 s for which the previous owner may flush. */
    static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(90);

    private static final Duration WELCOME_TIMEOUT = Duration.ofSeconds(10);

    private final Custody custody;
    private final Consumer<Message> receiver;
    private @Nullable KeeperSocket socket;
    private Optional<Path> path;
    private boolean owns = true;
    private boolean replacesOwner;
    private OptionalLong claimedNanos = OptionalLong.empty();
    private String daemon = "";
    private RestartCounts counts = RestartCounts.NONE;

    /** @param receiver gets the host keeper's messages on another thread */
    HostKeeperLink(Optional<Path> path, Custody custody, Consumer<Message> receiver) {
        this.path = path;
        this.custody = custody;
        this.receiver = receiver;
    }

    /**
     * Puts the host keeper's mount into custody, if there is one, and returns its counts.
     *
     * @throws IOException if the host keeper refuses this keeper or does not respond
     * @throws IllegalArgumentException if no host keeper could listen on the path
     */
    RestartCounts join() throws IOException {
        path.ifPresent(HostKeeper::requireSocketPath);
        KeeperSocket host = connect();
        if (host == null) {
            path.ifPresent(file -> Keeper.report(
                    file + ": no host keeper is running; until one starts, the mount does not survive this process"));
            return counts;
        }
        Message message;
        try {
            message = greet(host);
        } catch (IOException e) {
            host.close();
            throw KeeperSocket.isTimeout(e) ? unresponsive(e) : e;
        }
        replacesOwner = Boolean.parseBoolean(message.argument(0));
        if (!replacesOwner && custody.hasMount() && !custody.isMounted()) {
            // It was unmounted while it had no daemon, which the host keeper cannot notice.
            custody.release();
        }
        owns = !custody.hasMount();
        counts = owns ? RestartCounts.NONE : RestartCounts.of(message, 1);
        use(host);
        return counts;
    }

    /** Returns the {@link Verb#WELCOME}. */
    private Message greet(KeeperSocket host) throws IOException {
        host.setTimeout(WELCOME_TIMEOUT);
        host.send(Verb.HELLO, null, HostKeeper.pidNamespace());
        Message message = host.receive();
        for (; message.verb() != Verb.WELCOME; message = host.receive()) {
            switch (message.verb()) {
                case KEEP_MEMORY, KEEP_MOUNT -> custody.keep(message);
                case FAILED ->
                    throw new IOException(
                            "the host keeper at " + path.orElseThrow() + " cannot be used: " + message.argument(0));
                default -> Keeper.report("the keeper ignores a message of a later release");
            }
        }
        host.setTimeout(Duration.ZERO);
        return message;
    }

    private IOException unresponsive(IOException cause) {
        return new IOException(
                "the host keeper at " + path.orElseThrow()
                        + " is not responding; resume its process or container, and try again",
                cause);
    }

    /** Returns null if there is no host keeper at the moment. */
    private @Nullable KeeperSocket connect() throws IOException {
        try {
            return path.isPresent() ? KeeperSocket.connect(path.get()) : null;
        } catch (IOException failure) {
            if (KeeperSocket.isTimeout(failure)) {
                throw unresponsive(failure);
            }
            return null;
        }
    }

    private void use(KeeperSocket host) {
        socket = host;
        host.receiveAll(receiver);
    }

    /** Whether this keeper's daemons may use the mount. */
    boolean owns() {
        return owns;
    }

    /** Whether another keeper's daemon serves the mount until {@link #claim} is called. */
    boolean replacesOwner() {
        return replacesOwner && !owns;
    }

    /** Whether the mount would outlive this process. */
    boolean holdsMount() {
        return socket != null && custody.hasMount();
    }

    /** Asks for the mount, unless this keeper has it. The answer is a {@link Verb#TAKE_OVER}. */
    void claim(long nowNanos) {
        if (!owns) {
            claimedNanos = OptionalLong.of(nowNanos);
            send(Verb.READY);
        }
    }

    /** Whether the host keeper or the previous owner has left a {@link #claim} unanswered for too long. */
    boolean isHandoverOverdue(long nowNanos) {
        return nowNanos - claimedNanos.orElse(nowNanos) >= HANDOVER_TIMEOUT.toNanos();
    }

    void granted() {
        claimedNanos = OptionalLong.empty();
        owns = true;
    }

    void refused(String reason) {
        path.ifPresent(file -> Keeper.report(file + ": " + reason + ", so this mount does not survive this process"));
        path = Optional.empty();
        socket = null;
    }

    void closed() {
        socket = null;
    }

    /** Gives a running mount to a host keeper that has started later than this keeper, or has been restarted. */
    void reconnect() {
        KeeperSocket host;
        try {
            host = socket == null && owns && custody.hasMount() ? connect() : null;
        } catch (IOException unresponsive) {
            // The mount works without a host keeper, and the next call tries again.
            return;
        }
        if (host != null) {
            use(host);
            custody.share(host);
            send(Verb.DAEMON, daemon);
            serving(counts);
        }
    }

    /** Sends the descriptors of a new mount to the host keeper. */
    void mounted(WatchedProcess by) {
        if (socket != null) {
            custody.share(socket);
        }
        announce(by);
    }

    /** Names the daemon that the next owner must wait for. This must precede the daemon's use of the mount. */
    void announce(WatchedProcess process) {
        daemon = process.identity();
        send(Verb.DAEMON, daemon);
    }

    void serving(RestartCounts newCounts) {
        counts = newCounts;
        send(Verb.SERVING, counts.after());
    }

    /** Leaves the mount to the host keeper after the last daemon has exited. */
    void retired() {
        send(Verb.RETIRED);
        owns = false;
        custody.release();
    }

    /** Reports that the mount has ended. */
    void release() {
        send(Verb.RELEASE);
    }

    private void send(Verb verb, String... arguments) {
        if (socket != null) {
            socket.offer(verb, null, arguments);
        }
    }
}
