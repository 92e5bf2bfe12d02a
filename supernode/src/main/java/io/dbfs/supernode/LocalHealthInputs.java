package io.dbfs.supernode;

import io.dbfs.proto.SupernodeStatus;
import io.dbfs.supernode.backup.BackupWorker;
import io.dbfs.support.audit.AuditLog;
import io.dbfs.support.host.ProcessProbe;
import java.util.Optional;

/** Collects the inputs of the health checks that only this process knows. Thread-safe. */
record LocalHealthInputs(ProcessProbe process, DiskReserve disk, AuditLog audit, Optional<BackupWorker> backups) {
    SupernodeStatus.Builder addTo(SupernodeStatus.Builder status) {
        backups.ifPresent(worker -> status.setScheduledBackups(worker.status()));
        return status.setProcess(process.figures())
                .setDiskFull(disk.exhausted())
                .setAuditLinesLost(audit.linesLost());
    }
}
