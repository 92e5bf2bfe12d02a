package io.dbfs.supernode.registry;

import io.dbfs.common.security.SystemIdentity;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.names.state.NamesReader;
import io.dbfs.supernode.group.SupernodeState;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Assigns the system id in the replicated state, and copies it to this process's {@link SystemIdentity}. Thread-safe. */
public final class SystemIdAssigner {
    private static final Logger LOG = LoggerFactory.getLogger(SystemIdAssigner.class);

    private final SupernodeState state;
    private final SystemIdentity identity;
    private final Supplier<UUID> uuids;
    private final Consumer<String> failed;

    /** @param failed receives the reason if the process must stop */
    public SystemIdAssigner(
            SupernodeState state, SystemIdentity identity, Supplier<UUID> uuids, Consumer<String> failed) {
        this.state = state;
        this.identity = identity;
        this.uuids = uuids;
        this.failed = failed;
    }

    /** The identity of this process. */
    SystemIdentity identity() {
        return identity;
    }

    /** Assigns the id of a new namespace, whose feature level has just been proposed. */
    public void create() {
        // This leader already serves, and cannot recognize the clients of an earlier system until it has an ID.
        identity.markNew();
        logFailure(state.assignSystemId(uuids.get().toString()).thenRun(this::load));
    }

    /** Called once a second, and when this process becomes the leader. */
    public void tick() {
        try {
            if (load().isEmpty() && state.leads()) {
                logFailure(id());
            }
        } catch (NotLeaderException closed) {
            LOG.debug("the system id cannot be read while the replica is closed");
        }
    }

    /** Returns the id, after assigning one if necessary; empty before the upgrade is finalized. Only for the leader. */
    CompletableFuture<String> id() {
        String id = load();
        return id.isEmpty() && state.featureLevel() >= FeatureLevel.RELEASE_0_3
                ? state.assignSystemId(state.readHere(this::choose)).thenApply(assigned -> load())
                : CompletableFuture.completedFuture(id);
    }

    /**
     * A backup from before the upgrade has no id, but must get the same one again when it is restored. The id of an upgraded
     * system is therefore derived from the random UUID of its first cluster.
     */
    private String choose(NamesReader names) {
        if (names.clusters().isEmpty()) {
            return uuids.get().toString();
        }
        byte[] cluster = names.clusters().get(0).getUuid().getBytes(StandardCharsets.UTF_8);
        return identity.id().isEmpty() ? UUID.nameUUIDFromBytes(cluster).toString() : identity.id();
    }

    private String load() {
        String id = state.readHere(NamesReader::namespace).getSystemId();
        if (SystemIdentity.conflict(id, identity.id())) {
            failed.accept("the metadata belongs to system " + id + ", but the data directory belongs to system "
                    + identity.id()
                    + ". Probably its raft and state subdirectories were replaced; put the original ones back");
            return id;
        }
        try {
            identity.adopt(id);
        } catch (UncheckedIOException e) {
            LOG.warn("{}; retrying: {}", e.getMessage(), String.valueOf(e.getCause()));
        }
        return id;
    }

    private static void logFailure(CompletableFuture<?> assignment) {
        CompletableFuture<?> _ = assignment.exceptionally(failure -> {
            LOG.info("assigning the system id failed and will be retried: {}", failure.toString());
            return null;
        });
    }
}
