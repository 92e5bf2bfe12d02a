package io.dbfs.raft.jraft;

import io.dbfs.common.concurrent.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A TCP proxy in front of a replica that passes only a given amount of its replies, which carry its snapshot files. */
final class MeteredLink implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MeteredLink.class);

    private final ServerSocket listener = new ServerSocket();
    private final InetSocketAddress server;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private long passed;
    private long limit = Long.MAX_VALUE;

    MeteredLink(InetSocketAddress address, InetSocketAddress server) throws IOException {
        this.server = server;
        listener.bind(address);
        DaemonThreads.start("link-" + address, this::accept);
    }

    InetSocketAddress server() {
        return server;
    }

    /** Resets the count, and stalls after this many bytes. */
    synchronized void stallAfter(long bytes) {
        passed = 0;
        limit = bytes;
        notifyAll();
    }

    synchronized void release() {
        limit = Long.MAX_VALUE;
        notifyAll();
    }

    synchronized boolean isStalled() {
        return passed >= limit;
    }

    synchronized long passedBytes() {
        return passed;
    }

    /** Closes the current connections. */
    void cut() {
        sockets.forEach(this::close);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cut();
        release();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                sockets.add(client);
                Socket served = new Socket(server.getAddress(), server.getPort());
                sockets.add(served);
                DaemonThreads.start("link-requests", () -> copy(client, served, false));
                DaemonThreads.start("link-replies", () -> copy(served, client, true));
            } catch (IOException e) {
                LOG.debug("accept: {}", e.toString());
            }
        }
    }

    private void copy(Socket from, Socket to, boolean metered) {
        byte[] buffer = new byte[16 << 10];
        try {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                if (metered) {
                    admit(count);
                }
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("copy: {}", e.toString());
        } finally {
            close(from);
            close(to);
        }
    }

    private synchronized void admit(int bytes) throws InterruptedException {
        while (isStalled()) {
            wait();
        }
        passed += bytes;
    }

    private void close(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
