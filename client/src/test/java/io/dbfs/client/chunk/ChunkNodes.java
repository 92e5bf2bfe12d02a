package io.dbfs.client.chunk;

import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.cluster.capability.LimitedCallers;
import io.dbfs.cluster.chunk.ChunkControlService;
import io.dbfs.cluster.chunk.ChunkService;
import io.dbfs.cluster.chunk.ChunkServiceOptions;
import io.dbfs.cluster.chunk.ServedDisk;
import io.dbfs.cluster.chunk.ServedDisks;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.common.ChunkId;
import io.dbfs.common.NodeId;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.RpcServer;
import io.dbfs.rpc.request.RequestsInFlight;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.IntFunction;

/** Storage nodes in this process, numbered from 1, with real servers on loopback. */
final class ChunkNodes implements AutoCloseable {
    final Channels channels = new Channels();
    final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<ChunkStore> stores = new ArrayList<>();
    private final List<ChunkService> services = new ArrayList<>();
    private final List<RpcServer> servers = new ArrayList<>();
    private final List<ServedDisk> disks = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();

    ChunkNodes(int count, IntFunction<ChunkStore> storeOf, ChunkServiceOptions options) throws IOException {
        for (int number = 1; number <= count; number++) {
            NodeId self = new NodeId(number);
            ChunkStore store = storeOf.apply(number);
            stores.add(store);
            RequestsInFlight requests = new RequestsInFlight(System::nanoTime);
            disks.add(new ServedDisk(self::value, store, options, torn -> {}, () -> true));
            ServedDisks served = new ServedDisks();
            served.add(disk(number));
            ChunkService service =
                    new ChunkService(served, channels.wire(), options, LimitedCallers.refused(), requests);
            services.add(service);
            RpcServer server = RpcServer.start(
                    "127.0.0.1:0",
                    List.of(new ChunkControlService(served).bindService()),
                    List.of(service),
                    Runnable::run);
            servers.add(server);
            ports.add(server.port());
        }
    }

    ChunkStore store(int number) {
        return stores.get(number - 1);
    }

    ServedDisk disk(int number) {
        return disks.get(number - 1);
    }

    ChunkService service(int number) {
        return services.get(number - 1);
    }

    ChunkReplica replica(int number) {
        return new ChunkReplica(new NodeId(number), "127.0.0.1:" + ports.get(number - 1));
    }

    ChunkPlacement placement(long chunk, int... numbers) {
        List<ChunkReplica> replicas = new ArrayList<>();
        for (int number : numbers) {
            replicas.add(replica(number));
        }
        return new ChunkPlacement(new ChunkId(chunk), replicas);
    }

    void stop(int number) {
        servers.get(number - 1).close();
    }

    @Override
    public void close() {
        channels.close();
        servers.forEach(RpcServer::close);
        services.forEach(ChunkService::close);
        stores.forEach(ChunkStore::close);
        timer.shutdownNow();
    }
}
