package io.dbfs.raft.jraft;

import io.dbfs.machine.StateMachine;
import io.dbfs.raft.KvStoreOpener;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/**
 * Everything needed to open a replica, also repeatedly.
 *
 * @param state directory of its state, on the filesystem of its log
 * @param usableBytes free bytes of that filesystem
 * @param featureLevel called with the group's feature level when the replica is opened, and before the first command of a higher one
 * @param fatal called once with one line if the replica cannot be reopened: the process should end
 */
public record ReplicaSpec(
        GroupConfig config,
        StateMachine machine,
        Path state,
        KvStoreOpener opener,
        LongSupplier usableBytes,
        IntConsumer featureLevel,
        Consumer<String> fatal) {}
