package io.dbfs.client.snapshot;

import io.dbfs.client.connection.SnapshotClient;
import io.dbfs.client.handle.FileFactory;
import io.dbfs.client.operations.FileOperations;
import io.dbfs.client.operations.ObjectOperations;
import io.dbfs.client.operations.RangeCopies;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.kept.KeptStore;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;

/**
 * The parts of a mount that the access to snapshots uses.
 *
 * @param files the live files, which clones are written to
 */
// Not grouped: each is a service of the mount that other operations share.
public record SnapshotServices(
        SnapshotClient client,
        FileFactory factory,
        FileOperations files,
        RangeCopies copies,
        ObjectOperations objects,
        HeapBudget budget,
        ScheduledExecutorService timer,
        Executor workers,
        InstantSource clock,
        KeptStore store) {}
