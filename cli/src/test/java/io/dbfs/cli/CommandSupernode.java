package io.dbfs.cli;

import io.dbfs.proto.SessionsGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import io.grpc.Channel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A supernode in memory for each test, which commands ask, and to which the test reports as nodes and mounts would. */
final class CommandSupernode implements BeforeEachCallback, AfterEachCallback {
    private final Channels channels = new Channels();
    private @Nullable SupernodeServer server;

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        server = MemorySupernode.start("127.0.0.1:0");
    }

    @Override
    public void afterEach(ExtensionContext context) {
        channels.close();
        server().close();
    }

    private SupernodeServer server() {
        return Objects.requireNonNull(server, "started before each test");
    }

    /** Runs {@code dbfs} for it. */
    CommandRun run(String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of("--timeout", "60s", "--supernodes", server().address()));
        return CommandRun.of(arguments.toArray(String[]::new));
    }

    Channel channel() {
        return channel(server().address());
    }

    Channel channel(String address) {
        return channels.control(address);
    }

    SessionsGrpc.SessionsBlockingStub sessions() {
        return SessionsGrpc.newBlockingStub(channel()).withWaitForReady();
    }
}
