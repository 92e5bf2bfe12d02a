package io.dbfs.daemon.process;

import io.dbfs.common.concurrent.DaemonThreads;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.unix.Socket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies systemd of the service's state, as sd_notify(3) does; without systemd, it does nothing. Uses Netty's socket, because
 * Java has no Unix datagram sockets. Thread-safe.
 */
public final class SystemdNotifier {
    private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);

    private static final String SOCKET_VARIABLE = "NOTIFY_SOCKET";
    private static final CountDownLatch READY = new CountDownLatch(1);

    private SystemdNotifier() {}

    /** Extends the unit's start timeout for as long as this process makes progress, until it is {@link #ready}. */
    public static void starting() {
        if (System.getenv(SOCKET_VARIABLE) != null) {
            DaemonThreads.start("start progress", SystemdNotifier::reportProgress);
        }
    }

    private static void reportProgress() {
        StartProgress progress = StartProgress.of(ProcessHandle.current());
        try {
            extendTimeout();
            while (!READY.await(StartProgress.INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                if (progress.advanced()) {
                    extendTimeout();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void extendTimeout() {
        notify("EXTEND_TIMEOUT_USEC=" + TimeUnit.MICROSECONDS.convert(StartProgress.STALL_TIMEOUT));
    }

    /** Changes the line that {@code systemctl status} shows. */
    public static void status(String status) {
        notify("STATUS=" + status.replace('\n', ' '));
    }

    /** Reports that the service is ready. */
    public static void ready(String status) {
        READY.countDown();
        notify("READY=1\nSTATUS=" + status.replace('\n', ' '));
    }

    /** Reports that the service is stopping. */
    public static void stopping() {
        notify("STOPPING=1");
    }

    /** Reports that the service is alive. Must be called at least once per watchdog timeout. */
    static void alive() {
        notify("WATCHDOG=1");
    }

    private static void notify(String state) {
        String socket = System.getenv(SOCKET_VARIABLE);
        if (socket == null) {
            return;
        }
        try {
            send(socket, state);
        } catch (IOException e) {
            LOG.warn(
                    "systemd is not notified of {}: {}",
                    state.lines().findFirst().orElse(""),
                    e.getMessage());
        }
    }

    /**
     * Sends one datagram.
     *
     * @param address a path, or a name in the abstract namespace after an {@code @}
     */
    static void send(String address, String state) throws IOException {
        if (!Epoll.isAvailable()) {
            throw new IOException("no Unix sockets", Epoll.unavailabilityCause());
        }
        byte[] message = state.getBytes(StandardCharsets.UTF_8);
        ByteBuffer buffer =
                ByteBuffer.allocateDirect(message.length).put(message).flip();
        byte[] path = address.getBytes(StandardCharsets.UTF_8);
        if (address.startsWith("@")) {
            path[0] = 0;
        }
        Socket socket = Socket.newSocketDomainDgram();
        try {
            socket.sendToDomainSocket(buffer, 0, message.length, path);
        } finally {
            socket.close();
        }
    }
}
