package io.dbfs.daemon.keeper;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.common.Errno;
import io.dbfs.natives.NativeException;
import io.dbfs.natives.ProcessUser;
import io.dbfs.natives.ReadableFile;
import io.dbfs.natives.UnixSocket;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a keeper from one of its daemons or from a command, or from a keeper to a {@link HostKeeper}. A keeper runs for as long as its mount exists, and so talks to the
 * daemons of later releases: verbs and arguments may be added, but never changed. One thread receives at a time.
 */
public final class KeeperSocket implements AutoCloseable {
    /** Connecting only waits if the peer has stopped accepting connections, and its queue is full. */
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    private static final String SEPARATOR = "\0";

    private final UnixSocket socket;

    /** The messages, with their arguments. {@link HostKeeper} describes how it uses them. */
    public enum Verb {
        /** From a daemon that has started: its pid. */
        HELLO,
        /** To a daemon: the mount point if there is a mount to take over, whether its daemon still runs, the numbers of crashes and of
         * reloads, and the time of the last crash. Carries the shared memory. */
        WELCOME,
        /** From a daemon that is prepared to take the mount over. */
        READY,
        /** To a daemon that must exit without unmounting: for how many seconds it may flush. */
        RETIRE,
        /** To a successor, once no other daemon can use the mount. Carries the kernel connection. */
        TAKE_OVER,
        /** From a daemon that has mounted. Carries the shared memory. */
        KEEP_MEMORY,
        /** From a daemon that has mounted: the mount point and its device number. Carries the kernel connection. */
        KEEP_MOUNT,
        /** From a daemon that has completed its start; to a command whose reload has succeeded, with the new pid. */
        SERVING,
        /** From a daemon that cannot start, or to a command whose reload has failed: the reason. */
        FAILED,
        /** From a command: the launcher and the build of the next daemon. */
        RELOAD,
        /** From a command: end the mount, even if a host keeper could hold it. */
        UNMOUNT,
        /** To a host keeper: the {@link WatchedProcess#identity} of the daemon that gets the mount. */
        DAEMON,
        /** To a host keeper: the sender's last daemon has exited without unmounting. */
        RETIRED,
        /** To a host keeper: the mount has ended. */
        RELEASE,
        /** Never sent: the peer has closed the connection. */
        CLOSED,
        /** A verb of a later release, which is ignored. */
        UNKNOWN;

        private static Verb of(String name) {
            for (Verb verb : values()) {
                if (verb.name().equals(name)) {
                    return verb;
                }
            }
            return UNKNOWN;
        }
    }

    /** A received message. The receiver closes its file. */
    public record Message(
            Verb verb, List<String> arguments, @Nullable ReadableFile file) {
        /** Returns an argument, or an empty string if the sender has left it out. */
        public String argument(int index) {
            return index < arguments.size() ? arguments.get(index) : "";
        }
    }

    KeeperSocket(UnixSocket socket) {
        this.socket = socket;
    }

    /**
     * Connects to a keeper of this user.
     *
     * @throws IOException if there is none with this name
     */
    public static KeeperSocket connect(String name) throws IOException {
        return ofThisUser(UnixSocket.connect(name, CONNECT_TIMEOUT), name);
    }

    /** As {@link #connect(String)}, to a host keeper. */
    static KeeperSocket connect(Path file) throws IOException {
        return ofThisUser(UnixSocket.connect(file, CONNECT_TIMEOUT), file.toString());
    }

    private static KeeperSocket ofThisUser(UnixSocket socket, String name) throws IOException {
        if (socket.peerUser() != ProcessUser.id()) {
            socket.close();
            throw new IOException("socket " + name + " belongs to another user");
        }
        socket.setTimeout(Duration.ZERO);
        return new KeeperSocket(socket);
    }

    /** Limits the wait for each message. Zero, which is the default, means no limit. */
    void setTimeout(Duration timeout) throws IOException {
        socket.setTimeout(timeout);
    }

    /** Whether a failure means that the peer exists but does not respond. */
    static boolean isTimeout(IOException failure) {
        return failure instanceof NativeException call && call.errno() == Errno.EAGAIN.code();
    }

    public synchronized void send(Verb verb, @Nullable ReadableFile file, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(verb.name()));
        words.addAll(List.of(arguments));
        socket.send(String.join(SEPARATOR, words).getBytes(StandardCharsets.UTF_8), file);
    }

    /** As {@link #send}, to a peer whose exit is noticed by other means. Returns whether it is still there. */
    @CanIgnoreReturnValue
    boolean offer(Verb verb, @Nullable ReadableFile file, String... arguments) {
        try {
            send(verb, file, arguments);
            return true;
        } catch (IOException gone) {
            return false;
        }
    }

    /**
     * Waits for a message.
     *
     * @throws IOException if the peer has closed the connection
     */
    public Message receive() throws IOException {
        UnixSocket.Message received = socket.receive();
        List<String> words = List.of(new String(received.bytes(), StandardCharsets.UTF_8).split(SEPARATOR, -1));
        return new Message(Verb.of(words.get(0)), words.subList(1, words.size()), received.file());
    }

    /** Passes all further messages to a receiver on a thread of its own. The last one is {@link Verb#CLOSED}. */
    void receiveAll(Consumer<Message> receiver) {
        Thread thread = new Thread(
                () -> {
                    try {
                        while (true) {
                            receiver.accept(receive());
                        }
                    } catch (IOException closed) {
                        close();
                        receiver.accept(new Message(Verb.CLOSED, List.of(), null));
                    }
                },
                "keeper");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        socket.close();
    }
}
