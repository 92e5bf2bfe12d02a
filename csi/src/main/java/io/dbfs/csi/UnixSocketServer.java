package io.dbfs.csi;

import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.unix.DomainSocketAddress;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.BindException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** A gRPC server on a Unix socket. The permissions of the socket's directory control access. */
final class UnixSocketServer implements AutoCloseable {
    private static final long CLOSE_SECONDS = 5;
    private static final int CALLS_MAX = 256;

    private final Server server;
    private final Path socket;

    private UnixSocketServer(Server server, Path socket) {
        this.server = server;
        this.socket = socket;
    }

    /**
     * Serves on a socket, which is created. One that a killed process has left there is replaced.
     *
     * @param handlers runs the services' methods
     * @throws BindException if another process serves there; its message is the path
     */
    static UnixSocketServer start(Path socket, List<ServerServiceDefinition> services, Executor handlers)
            throws IOException {
        if (isServed(socket)) {
            throw new BindException(socket + ": another process is listening on this socket");
        }
        Files.deleteIfExists(socket);
        EventLoopGroup network = network();
        NettyServerBuilder builder = NettyServerBuilder.forAddress(new DomainSocketAddress(socket.toFile()))
                .channelType(EpollServerDomainSocketChannel.class)
                .bossEventLoopGroup(network)
                .workerEventLoopGroup(network)
                .maxConcurrentCallsPerConnection(CALLS_MAX)
                .executor(handlers);
        services.forEach(builder::addService);
        return new UnixSocketServer(builder.build().start(), socket);
    }

    /** Its thread lives as long as the process. */
    @SuppressWarnings("deprecation") // Netty 4.2's replacement is not what grpc's shaded builder is tested with.
    private static EventLoopGroup network() {
        return new EpollEventLoopGroup(1, new DefaultThreadFactory("csi-socket", true));
    }

    private static boolean isServed(Path socket) {
        try (SocketChannel probe = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return probe.isConnected();
        } catch (IOException nobody) {
            return false;
        }
    }

    /** Accepts no more calls, gives running ones five seconds, and removes the socket. */
    @Override
    public void close() throws IOException {
        server.shutdown();
        try {
            if (!server.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                server.shutdownNow();
            }
        } catch (InterruptedException e) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
        Files.deleteIfExists(socket);
    }
}
