package io.dbfs.setup;

import com.google.protobuf.ByteString;
import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.FileTrees;
import io.dbfs.common.Progress;
import io.dbfs.common.text.Quoting;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.raft.GroupNames;
import io.dbfs.raft.backup.BackupDownload;
import io.dbfs.raft.backup.BackupKey;
import io.dbfs.raft.backup.BackupSource;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/** Creates and restores metadata backups in directories of this host. */
public final class HostBackups {

    private HostBackups() {}

    /** Writes a backup to a new directory, which appears only when the backup is complete and verified. */
    public static BackupSummary create(Path backup, Supplier<AdminClient> admin, Runnable prepare, Progress progress)
            throws IOException {
        Path target = backup.toAbsolutePath().normalize();
        if (Files.exists(target)) {
            throw CommandFailure.usage(backup + ": already exists (expected: the name of a new directory)");
        }
        Path unfinished = createUnfinished(target);
        try {
            prepare.run();
            BackupKey key;
            try (Progress.Step step = progress.start("records", 0)) {
                key = BackupDownload.to(
                        unfinished,
                        new CommandBackupSource(admin.get().access().encrypted()),
                        Instant.now(),
                        page -> step.add(page.getRecordsCount()));
            }
            BackupSummary summary = BackupSummary.of(unfinished, key, progress);
            DurableFiles.sync(unfinished);
            Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.syncWithAncestors(target);
            return summary;
        } finally {
            FileTrees.delete(unfinished);
        }
    }

    private static Path createUnfinished(Path target) throws IOException {
        Path unfinished = target.resolveSibling(target.getFileName() + ".unfinished");
        try {
            return Files.createDirectory(
                    unfinished, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (NoSuchFileException e) {
            String parent = Quoting.name(String.valueOf(target.getParent()));
            throw CommandFailure.failed(parent + ": no such directory; create it with: mkdir -p " + parent);
        } catch (FileAlreadyExistsException e) {
            throw CommandFailure.failed(unfinished
                    + ": already exists; another backup is running or was interrupted; if it was interrupted,"
                    + " delete this directory");
        }
    }

    /** The system as {@code dbfs backup create} reaches it. Calls are retried until the command's timeout. */
    private record CommandBackupSource(SystemAccess access) implements BackupSource {
        @Override
        public Group supernode() {
            return new Group(GroupNames.SUPERNODE, new Leader() {
                @Override
                public <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
                    return access.supernode(method, request);
                }
            });
        }

        @Override
        public List<Group> clusters() {
            return access.allClusters().stream().map(this::group).toList();
        }

        private Group group(ClusterStatus cluster) {
            return new Group(GroupNames.ofCluster(cluster.getName()), new Leader() {
                @Override
                public <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
                    return access.cluster(cluster, method, request);
                }
            });
        }

        @Override
        public String systemId() {
            return access.statusFromLeader().getSystemId();
        }

        @Override
        public ByteString recoveryKey() {
            return access.statusFromLeader().getEncryption().getRecoveryKey();
        }
    }
}
