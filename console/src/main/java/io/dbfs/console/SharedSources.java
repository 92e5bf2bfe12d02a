package io.dbfs.console;

import io.dbfs.proto.Snapshot;
import io.dbfs.support.audit.AuditTail;
import java.util.List;
import java.util.function.Supplier;

/** The data and settings that all sessions of a console share. */
record SharedSources(
        AuditTail audit,
        StatusCache statuses,
        Supplier<OwnerNames> owners,
        Supplier<List<Snapshot>> snapshots,
        ConsoleTimeouts timeouts) {}
