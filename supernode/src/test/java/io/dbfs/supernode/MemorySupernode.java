package io.dbfs.supernode;

import io.dbfs.common.Caller;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.wire.WireServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.lucene.store.ByteBuffersDirectory;

/** Starts supernodes that keep their state in memory. */
public final class MemorySupernode {
    private MemorySupernode() {}

    /**
     * Starts a single supernode process without persistent state.
     *
     * @param apiBind host:port; port 0 picks a free one
     * @throws IOException if the address cannot be bound
     */
    public static SupernodeServer start(String apiBind) throws IOException {
        return start(apiBind, TransportSecurity.off(), Optional.empty());
    }

    /** As {@link #start(String)}, with the security of {@link SupernodeServer#start(SupernodeConfig, TransportSecurity, Optional)}. */
    public static SupernodeServer start(String apiBind, TransportSecurity security, Optional<Path> authority)
            throws IOException {
        return start(
                new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), InstantSource.system()),
                apiBind,
                security,
                authority);
    }

    /** As {@link #start(String)}, for a system whose upgrade from an earlier feature level is not finalized. */
    public static SupernodeServer startAtLevel(String apiBind, int level) throws IOException {
        LocalGroup group = new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), InstantSource.system(), level);
        return start(group, apiBind, TransportSecurity.off(), Optional.empty());
    }

    /** Takes ownership of the group. */
    static SupernodeServer start(
            ReplicatedGroup state, String apiBind, TransportSecurity security, Optional<Path> authority)
            throws IOException {
        Resources resources = new Resources();
        try {
            ReplicatedGroup group = resources.add(state);
            WireServer wire = resources.add(
                    WireServer.start(HostPort.parse(apiBind).withPort(0).resolve(), List.of(), security));
            AtomicReference<SupernodeMember> self = new AtomicReference<>();
            CompletableFuture<String> failed = new CompletableFuture<>();
            SupernodeServer.Serving serving = SupernodeServer.serve(
                    group,
                    self::get,
                    () -> List.of(self.get()),
                    false,
                    new DiskReserve(0, () -> Long.MAX_VALUE),
                    Optional.empty(),
                    apiBind,
                    wire,
                    new Timeouts(SupernodeConfig.DEFAULT_SESSION_LEASE, Optional.empty()),
                    Caller.ROOT,
                    ByteBuffersDirectory::new,
                    MemoryKvStore::new,
                    authority,
                    failed::complete,
                    resources);
            String address = new HostPort(HostPort.parse(apiBind).host(), serving.port()).toString();
            self.set(new SupernodeMember(address, group.leadership().leaderRaftAddress()));
            return new SupernodeServer(address, serving, group::hasCaughtUp, failed, resources);
        } catch (IOException | RuntimeException failure) {
            resources.close();
            throw failure;
        }
    }
}
