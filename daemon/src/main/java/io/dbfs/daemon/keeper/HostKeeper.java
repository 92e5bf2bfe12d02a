package io.dbfs.daemon.keeper;

import io.dbfs.common.TimeSource;
import io.dbfs.daemon.keeper.KeeperSocket.Message;
import io.dbfs.daemon.keeper.KeeperSocket.Verb;
import io.dbfs.natives.ReadableFile;
import io.dbfs.natives.UnixListener;
import io.dbfs.natives.UnixSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a mount while the containers that serve it come and go. Each container has a {@link Keeper}, which replaces its
 * daemons. One of these keepers is the <em>owner</em>, and only its daemons may use the mount.
 *
 * <p>A keeper begins with {@code HELLO} and its PID namespace. It gets copies of the descriptors, and a {@code WELCOME}
 * that says whether the mount has an owner, with the {@link RestartCounts}. When its daemon is prepared, it sends
 * {@code READY}. The owner then receives {@code RETIRE}. Once it has {@code RETIRED} or died, the new keeper gets
 * {@code TAKE_OVER} with the last {@code DAEMON}, and waits for that daemon to exit. A keeper that brings a mount with
 * {@code KEEP_MEMORY} and {@code KEEP_MOUNT} is the owner at once. Any other keeper exits when its connection is
 * closed, and is started again by its container runtime.
 *
 * <p>Thread-safe.
 */
public final class HostKeeper {
    /** Longer than the five minutes for which Kubernetes may delay the restart of a container. */
    static final Duration UNSERVED_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(20);

    private static final Logger LOG = LoggerFactory.getLogger(HostKeeper.class);

    private final TimeSource time;
    private final String namespace;
    private final Custody custody = new Custody();

    /** The keepers that have copies of the descriptors, and are not the owner. */
    private final Set<KeeperSocket> candidates = new HashSet<>();

    /** The candidates that are ready. */
    private final Queue<KeeperSocket> waiting = new ArrayDeque<>();

    /** Former owners. They stay idle, because a restart of their containers would take the mount back. */
    private final Set<KeeperSocket> retired = new HashSet<>();

    private @Nullable KeeperSocket owner;
    private String daemon = "";
    private RestartCounts counts = RestartCounts.NONE;
    private OptionalLong unservedSinceNanos = OptionalLong.empty();

    private HostKeeper(TimeSource time) throws IOException {
        this.time = time;
        this.namespace = pidNamespace();
    }

    /**
     * Listens for the rest of the process. The socket of a previous host keeper is replaced.
     *
     * @throws IOException if the socket is in use or cannot be created
     * @throws IllegalArgumentException if the path is not suitable
     */
    public static HostKeeper start(Path socket, TimeSource time) throws IOException {
        requireSocketPath(socket);
        if (isServed(socket)) {
            throw new IOException("another host keeper is listening; stop it, or choose another path");
        }
        Files.deleteIfExists(socket);
        HostKeeper keeper = new HostKeeper(time);
        KeeperListener.start(UnixListener.bind(socket), keeper::received);
        return keeper;
    }

    static void requireSocketPath(Path socket) {
        if (Files.isRegularFile(socket) || Files.isDirectory(socket)) {
            throw new IllegalArgumentException(socket + ": not a socket; choose another path for the host keeper");
        }
        Path directory = socket.toAbsolutePath().getParent();
        if (directory != null && !Files.isDirectory(directory)) {
            throw new IllegalArgumentException(
                    socket + ": its directory does not exist; create it with: mkdir -p " + directory);
        }
    }

    private static boolean isServed(Path socket) {
        try {
            UnixSocket.connect(socket, KeeperSocket.CONNECT_TIMEOUT).close();
            return true;
        } catch (IOException failure) {
            return KeeperSocket.isTimeout(failure);
        }
    }

    static String pidNamespace() throws IOException {
        return Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString();
    }

    private synchronized void received(KeeperSocket peer, Message message) {
        switch (message.verb()) {
            case HELLO -> welcome(peer, message.argument(0));
            case READY -> {
                if (candidates.contains(peer)) {
                    waiting.add(peer);
                    handOver();
                }
            }
            case KEEP_MEMORY, KEEP_MOUNT -> keep(peer, message);
            case CLOSED -> {
                candidates.remove(peer);
                waiting.remove(peer);
                retired.remove(peer);
                if (peer.equals(owner)) {
                    vacate(counts.crashed(time.epochNanos()));
                }
            }
            default -> {
                if (peer.equals(owner)) {
                    receivedFromOwner(peer, message);
                }
            }
        }
        notifyAll();
    }

    private void receivedFromOwner(KeeperSocket peer, Message message) {
        switch (message.verb()) {
            case DAEMON -> daemon = message.argument(0);
            case SERVING -> {
                counts = RestartCounts.of(message, 0);
                unservedSinceNanos = OptionalLong.empty();
                if (custody.hasMount()) {
                    LOG.info("{} is held, and served by daemon {}", custody.mountPoint(), daemon);
                }
            }
            case RETIRED -> {
                retired.add(peer);
                vacate(counts.reloaded());
            }
            case RELEASE -> {
                LOG.info("{} is no longer mounted", custody.mountPoint());
                release();
            }
            default -> LOG.debug("a message of a later release is ignored");
        }
    }

    private void welcome(KeeperSocket peer, String peerNamespace) {
        if (!peerNamespace.equals(namespace)) {
            peer.offer(Verb.FAILED, null, "it runs in another PID namespace; give both containers that of the host");
        } else if (custody.hasMount()) {
            candidates.add(peer);
            custody.share(peer);
            peer.offer(
                    Verb.WELCOME,
                    null,
                    (owner == null ? counts : counts.reloaded()).after(Boolean.toString(owner != null)));
        } else if (owner == null) {
            owner = peer;
            peer.offer(Verb.WELCOME, null, RestartCounts.NONE.after("false"));
        } else {
            peer.offer(
                    Verb.FAILED,
                    null,
                    "another process is about to mount; try again later, or use another host keeper");
        }
    }

    private void vacate(RestartCounts newCounts) {
        owner = null;
        if (custody.hasMount()) {
            counts = newCounts;
            unservedSinceNanos = OptionalLong.of(unservedSinceNanos.orElse(time.monotonicNanos()));
            LOG.info("{} is waiting for its next daemon", custody.mountPoint());
        }
        if (waiting.isEmpty()) {
            dismiss(retired);
        }
        handOver();
    }

    private void handOver() {
        if (owner == null && !waiting.isEmpty()) {
            owner = waiting.remove();
            candidates.remove(owner);
            owner.offer(Verb.TAKE_OVER, null, daemon);
        }
        if (owner != null && !waiting.isEmpty()) {
            owner.offer(Verb.RETIRE, null);
        }
    }

    private void keep(KeeperSocket peer, Message message) {
        boolean replacesUnmounted = owner == null && candidates.remove(peer);
        if (!peer.equals(owner) && custody.hasMount() && !replacesUnmounted) {
            peer.offer(Verb.FAILED, null, "the host keeper holds another mount");
            Optional.ofNullable(message.file()).ifPresent(ReadableFile::close);
            return;
        }
        // The others have outdated descriptors, or are about to find the directory mounted.
        if (owner != null && !owner.equals(peer)) {
            owner.close();
        }
        waiting.clear();
        dismiss(candidates);
        owner = peer;
        custody.keep(message);
    }

    private static void dismiss(Set<KeeperSocket> keepers) {
        keepers.forEach(KeeperSocket::close);
        keepers.clear();
    }

    private void release() {
        custody.release();
        waiting.clear();
        dismiss(candidates);
        dismiss(retired);
        daemon = "";
        counts = RestartCounts.NONE;
        unservedSinceNanos = OptionalLong.empty();
    }

    /** Gives up a mount that has had no daemon for too long, so that programs get errors instead of waiting. Call it regularly. */
    public synchronized void expire() {
        long now = time.monotonicNanos();
        if (owner == null && now - unservedSinceNanos.orElse(now) >= UNSERVED_TIMEOUT.toNanos()) {
            LOG.error(
                    "{} has had no daemon for {} minutes, so programs get errors now",
                    custody.mountPoint(),
                    UNSERVED_TIMEOUT.toMinutes());
            release();
            notifyAll();
        }
    }

    /** Waits a limited time until this process can exit without losing the mount. */
    public synchronized void awaitDispensable() throws InterruptedException {
        long end = time.monotonicNanos() + EXIT_TIMEOUT.toNanos();
        while (custody.hasMount() && (owner == null || !waiting.isEmpty())) {
            long left = end - time.monotonicNanos();
            if (left <= 0) {
                LOG.error(
                        "{} has no daemon, so it is lost with this process, and programs get errors",
                        custody.mountPoint());
                return;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }
}
