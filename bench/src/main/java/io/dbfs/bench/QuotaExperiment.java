package io.dbfs.bench;

import io.dbfs.admin.tree.QuotaAdmin;
import io.dbfs.client.DbfsFileSystem;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FileTrees;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.Progress;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.test.harness.LoopbackSystem.Server;
import io.dbfs.test.harness.ServerProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/** Measures what quotas cost and how exact they are. */
final class QuotaExperiment {
    private static final int MIB = 1 << 20;
    private static final long LIMIT_BYTES = 1L << 30;
    private static final int STREAM_BYTES = 256 * MIB;

    private final MeasuredSystem measured;
    private final QuotaAdmin quotas;
    private final Report report;

    QuotaExperiment(MeasuredSystem measured, Report report) {
        this.measured = measured;
        this.quotas = measured.admin.quotas();
        this.report = report;
    }

    private void limit(String path, long bytes) {
        quotas.set(quotas.directory(path), OptionalLong.of(bytes), OptionalLong.empty());
    }

    void rates(int rounds) throws IOException {
        Path directory = Files.createDirectory(measured.directory().resolve("rates"));
        SettingComparison comparison = new SettingComparison(
                "with a quota and without", () -> limit("/rates", 1L << 40), () -> limit("/rates", 0), rounds, report);
        comparison.measureCreates(directory);
        try (FileChannel file =
                FileChannel.open(directory.resolve("stream"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            ByteBuffer block = ByteBuffer.allocateDirect(MIB);
            comparison.measure("stream", "streamed writes of 1 MiB", () -> {
                if (file.position() >= STREAM_BYTES) {
                    file.force(false);
                    file.truncate(0);
                }
                file.write(block.clear());
            });
        }
    }

    void overshoot() throws IOException {
        for (int clients : List.of(1, 4, 16)) {
            overshoot(clients);
        }
    }

    private void overshoot(int clients) throws IOException {
        String name = "shared" + clients;
        Path directory = Files.createDirectory(measured.directory().resolve(name));
        limit("/" + name, LIMIT_BYTES);
        List<DbfsFileSystem> mounts = new ArrayList<>();
        try {
            for (int client = 0; client < clients; client++) {
                mounts.add(measured.connect("client" + client));
            }
            AtomicLong written = new AtomicLong();
            double seconds = BenchSteps.inParallel(
                    clients, client -> written.addAndGet(fill(mounts.get(client), name, "client" + client)));
            report.note(
                    "%d clients at %.0f MiB/s together: %d MiB over the quota",
                    clients, written.get() / seconds / MIB, (written.get() - LIMIT_BYTES) / MIB);
        } finally {
            mounts.forEach(DbfsFileSystem::close);
        }
        FileTrees.delete(directory);
    }

    private static long fill(FileSystem files, String directory, String name) {
        InodeId parent = files.lookup(Caller.ROOT, InodeId.ROOT, Name.of(directory))
                .attributes()
                .inode();
        FileSystem.Created created = files.create(Caller.ROOT, parent, Name.of(name), 0644, 1);
        InodeId inode = created.entry().attributes().inode();
        ByteBuffer block = ByteBuffer.allocate(MIB);
        long size = 0;
        try {
            for (; size < 2 * LIMIT_BYTES; size += MIB) {
                files.write(Caller.ROOT, inode, created.opened().handle(), size, block.clear());
            }
        } catch (FsException refused) {
            if (refused.errno() != Errno.EDQUOT) {
                throw refused;
            }
        }
        files.flush(inode, created.opened().handle());
        files.release(inode, created.opened().handle());
        return size;
    }

    void index(int files) throws IOException {
        measured.fill(files);
        report.note("usage index after a burst of creates: caught up in %.0f ms", Pace.millis(this::du));
        long inodes = measured.admin.statusFromLeader().getInodes();
        report.note(
                "du of %,d inodes: %.0f ms; with --scan: %.0f ms",
                inodes, Pace.millis(this::du), Pace.millis(() -> measured.admin.usage("/", 1, true, Progress.SILENT)));
        List<ServerProcess> supernodes =
                measured.system.supernodes().stream().map(Server::process).toList();
        for (ServerProcess supernode : supernodes) {
            supernode.stop();
            FileTrees.delete(measured.home.resolve(supernode.name()).resolve("usage"));
        }
        supernodes.forEach(ServerProcess::start);
        double seconds = Pace.seconds(() -> MeasuredSystem.await(
                "the usage is counted", () -> quotas.get(quotas.directory("/")).usedBytes() != null));
        report.note("rebuild of %,d inodes, with the start of the supernode: %.1f s", inodes, seconds);
    }

    private void du() {
        measured.admin.usage("/", 1, false, Progress.SILENT);
    }
}
