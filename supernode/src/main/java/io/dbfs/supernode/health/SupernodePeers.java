package io.dbfs.supernode.health;

import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.ReplicaStatus;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.supernode.group.MemberQuery;
import io.dbfs.support.host.ProcessProbe;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Polls the status of the other supernode processes while this one leads. Thread-safe. */
public final class SupernodePeers {
    /** The number of calls of {@link #tick} between polls. */
    private static final int POLL_INTERVAL_TICKS = 5;

    private static final SupernodeStatus SILENT = SupernodeStatus.newBuilder()
            .setReplica(ReplicaStatus.newBuilder().setState(ReplicaState.REPLICA_UNREACHABLE))
            .build();

    private final Supplier<List<String>> others;
    private final MemberQuery query;
    private final InstantSource clock;
    private final Map<String, SupernodeStatus> answers = new ConcurrentHashMap<>();
    private int ticks;

    /** @param others returns the API addresses of the other processes */
    public SupernodePeers(Supplier<List<String>> others, MemberQuery query, InstantSource clock) {
        this.others = others;
        this.query = query;
        this.clock = clock;
    }

    /** Called once a second, by one thread. */
    public void tick(boolean leads) {
        if (!leads) {
            answers.clear();
            ticks = 0;
        } else if (ticks++ % POLL_INTERVAL_TICKS == 0) {
            List<String> asked = others.get();
            answers.keySet().retainAll(asked);
            asked.forEach(this::ask);
        }
    }

    private void ask(String address) {
        CompletableFuture<Void> _ = query.ask(address).handle((status, failure) -> {
            answers.put(address, failure == null ? received(status) : SILENT);
            return null;
        });
    }

    private SupernodeStatus received(SupernodeStatus status) {
        return status.toBuilder()
                .setProcess(ProcessProbe.received(status.getProcess(), clock))
                .build();
    }

    /** Adds another process's last response to its status, or marks it as not responding. */
    SupernodeStatus complete(SupernodeStatus supernode) {
        SupernodeStatus answer = answers.get(supernode.getAddress());
        if (answer == null) {
            return supernode;
        }
        SupernodeStatus.Builder completed = supernode.toBuilder();
        if (answer.hasScheduledBackups()) {
            completed.setScheduledBackups(answer.getScheduledBackups());
        }
        return completed
                .setReplica(answer.getReplica())
                .setVersion(answer.getVersion())
                .setKnownLevel(answer.getKnownLevel())
                .setProcess(answer.getProcess())
                .setDiskFull(answer.getDiskFull())
                .setAuditLinesLost(answer.getAuditLinesLost())
                .build();
    }
}
