package io.dbfs.test.space;

import static io.dbfs.test.space.MeasuredSystem.NANOS_PER_MILLI;
import static io.dbfs.test.space.MeasuredSystem.nanos;
import static io.dbfs.test.space.MeasuredSystem.print;

import io.dbfs.admin.quota.QuotaAdmin;
import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.Progress;
import io.dbfs.common.file.FileTrees;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.rpc.Channels;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.ServerProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Measures what quotas cost and how exact they are. It is run by scripts/benchmarks/quotas. */
final class QuotaBenchmark {
    private static final int MIB = 1 << 20;
    private static final long LIMIT_BYTES = 1L << 30;
    private static final int STREAM_BYTES = 256 * MIB;

    private final MeasuredSystem measured;
    private final QuotaAdmin quotas;

    private QuotaBenchmark(MeasuredSystem measured) {
        this.measured = measured;
        this.quotas = measured.admin.quotas();
        measured.start();
    }

    public static void main(String[] arguments) throws Exception {
        try (MeasuredSystem system = new MeasuredSystem(Path.of(arguments[0]), Path.of(arguments[1], "system"), 1, 3)) {
            QuotaBenchmark benchmark = new QuotaBenchmark(system);
            for (String experiment : List.of(arguments).subList(2, arguments.length)) {
                switch (experiment) {
                    case "rates" -> benchmark.rates();
                    case "overshoot" -> {
                        for (int clients : List.of(1, 4, 16)) {
                            benchmark.overshoot(clients);
                        }
                    }
                    default -> benchmark.index();
                }
            }
        }
    }

    private void limit(String path, long bytes) {
        quotas.set(quotas.directory(path), OptionalLong.of(bytes), OptionalLong.empty());
    }

    private void rates() throws IOException {
        Path directory = Files.createDirectory(measured.mount.path().resolve("rates"));
        MeasuredSystem.Step without = () -> limit("/rates", 0);
        MeasuredSystem.Step with = () -> limit("/rates", 1L << 40);
        MeasuredSystem.compare("creates under a quota", without, with, measured.creating(directory));
        try (FileChannel file =
                FileChannel.open(directory.resolve("stream"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            ByteBuffer block = ByteBuffer.allocateDirect(MIB);
            MeasuredSystem.compare("streams under a quota", without, with, () -> {
                if (file.position() >= STREAM_BYTES) {
                    file.force(false);
                    file.truncate(0);
                }
                file.write(block.clear());
            });
        }
        without.run();
    }

    /** Each client has a session and buffers of its own, as a mount has. */
    private void overshoot(int clients) throws Exception {
        String name = "shared" + clients;
        Path directory = Files.createDirectory(measured.mount.path().resolve(name));
        limit("/" + name, LIMIT_BYTES);
        List<DbfsFileSystem> mounts = new ArrayList<>();
        ExecutorService threads = Executors.newFixedThreadPool(clients);
        try {
            List<Callable<Long>> writers = new ArrayList<>();
            for (int client = 0; client < clients; client++) {
                MountConfig config = MountConfig.of(
                                measured.system.supernodeAddresses(), name, "client" + client, "benchmark")
                        .withShipDelay(MountConfig.SHIP_DELAY);
                DbfsFileSystem files = DbfsFileSystem.connect(
                        config, new Channels(SecurityDirectory.open(Optional.of(measured.security), Role.MOUNT)));
                mounts.add(files);
                writers.add(() -> fill(files, name, config.host()));
            }
            long began = System.nanoTime();
            long written = 0;
            for (Future<Long> writer : threads.invokeAll(writers)) {
                written += writer.get();
            }
            print(
                    "%d clients at %.0f MiB/s together: %d MiB over the quota",
                    clients, written * 1e9 / MIB / (System.nanoTime() - began), (written - LIMIT_BYTES) / MIB);
        } finally {
            threads.shutdown();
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

    private void index() throws IOException {
        measured.fill(200_000);
        print("usage index after a burst of creates: caught up in %.0f ms", nanos(this::du) / NANOS_PER_MILLI);
        long inodes = measured.admin.statusFromLeader().getInodes();
        print(
                "du of %,d inodes: %.0f ms; with --scan: %.0f ms",
                inodes,
                nanos(this::du) / NANOS_PER_MILLI,
                nanos(() -> measured.admin.usage("/", 1, true, Progress.SILENT)) / NANOS_PER_MILLI);
        ServerProcess supernode = measured.system.supernodes().get(0).process();
        supernode.stop();
        FileTrees.delete(measured.home.resolve(supernode.name()).resolve("usage"));
        supernode.start();
        long rebuild = nanos(() -> Await.until(
                "the usage is counted",
                Duration.ofMinutes(10),
                () -> quotas.get(quotas.directory("/")).usedBytes() != null));
        print("rebuild of %,d inodes, with the start of the process: %.1f s", inodes, rebuild / 1e9);
    }

    private void du() {
        measured.admin.usage("/", 1, false, Progress.SILENT);
    }
}
