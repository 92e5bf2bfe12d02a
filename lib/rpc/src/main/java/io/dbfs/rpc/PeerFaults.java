package io.dbfs.rpc;

import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Silences gRPC's log for malformed client requests, each of which would print a stack trace. */
final class PeerFaults {
    /** Strong references: the JDK garbage-collects loggers with their settings. */
    private static final List<Logger> TRANSPORT = Stream.of(
                    "NettyServerHandler", "NettyServerStream", "NettyServerTransport")
            .map(name -> Logger.getLogger("io.grpc.netty.shaded.io.grpc.netty." + name))
            .toList();

    private static final Logger CALLS = Logger.getLogger("io.grpc.internal.SerializingExecutor");

    private PeerFaults() {}

    /** Errors of services are still logged. */
    static void hide() {
        TRANSPORT.forEach(logger -> logger.setLevel(Level.OFF));
        CALLS.setFilter(fault -> !(fault.getThrown() instanceof StatusRuntimeException));
    }
}
