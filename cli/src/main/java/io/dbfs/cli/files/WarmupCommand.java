package io.dbfs.cli.files;

import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.commands.CacheWarmer;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.Progress;
import io.dbfs.common.config.Quantities;
import io.dbfs.fuse.mount.MountCalls;
import io.dbfs.natives.MountControl;
import io.dbfs.natives.NativeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs warmup}. */
@Command(
        name = "warmup",
        description = {
            "Prefetches files from a mount into this host's cache.",
            "If the files do not fit in memory, those that were read first are evicted.",
            "With --evict, empties the caches of the whole mount instead, so that the next reads are cold."
        },
        footer = {"dbfs warmup /mnt/dbfs/models", "dbfs warmup --evict /mnt/dbfs"})
final class WarmupCommand extends BaseCommand {
    private static final int THREADS_MAX = 256;

    @Parameters(paramLabel = "PATH", description = "A file or directory in a mount, such as /mnt/dbfs/models.")
    private Path path;

    @Option(
            names = {"-j", "--jobs"},
            paramLabel = "N",
            defaultValue = "16",
            description = "The number of files to read in parallel (default: ${DEFAULT-VALUE}).")
    private int jobs;

    @Option(
            names = "--evict",
            description = "Empty the caches of the mount that contains PATH. Requires root or the user who mounted it.")
    private boolean evicts;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "60s",
            description = "How long --evict waits for the mount (default: ${DEFAULT-VALUE}).")
    private String timeout;

    /** The result of {@code --evict}. */
    record Evicted(boolean evicted) {}

    @Mixin
    private Output.Document output;

    @Override
    protected void run() throws IOException {
        ArgumentChecks.requireRange("--jobs", jobs, 1, THREADS_MAX);
        Duration limit = ArgumentChecks.duration("--timeout", timeout, "a time, such as 10s");
        if (evicts) {
            Evicted evicted = MountCalls.within(limit, this::evict).orElseThrow(() -> timedOut(timeout));
            output.println(evicted, "The caches of the mount are empty.");
            return;
        }
        requireMount();
        CacheWarmer.Result result;
        try (Progress.Step step = progress().start(Progress.BYTES, CacheWarmer.size(path))) {
            result = new CacheWarmer(jobs, step).run(path);
        }
        output.println(
                result,
                Quantities.count(result.files(), "file") + " read, " + Quantities.describeBytes(result.bytes()));
        if (result.failed() > 0) {
            throw CommandFailure.failed(
                    path + ": " + Quantities.count(result.failed(), "file or directory", "files or directories")
                            + " could not be read");
        }
    }

    private CommandFailure timedOut(String limit) {
        return CommandFailure.failed(path + ": the caches were not emptied within " + limit
                + ", because the mount or its servers are not responding (see: dbfs health)");
    }

    private Evicted evict() throws IOException {
        requireMount();
        try {
            MountControl.evictCaches(path);
        } catch (NativeException e) {
            if (e.errno() == Errno.EPERM.code()) {
                throw CommandFailure.failed(
                        path + ": permission denied; run this as root or as the user who mounted it");
            }
            if (e.errno() == Errno.ENOTTY.code() || e.errno() == Errno.ENOSYS.code()) {
                throw CommandFailure.failed(
                        path
                                + ": this mount cannot evict its caches, because it is of an earlier version or uses fuse=jnr; mount it again instead");
            }
            if (e.errno() == Errno.ETIMEDOUT.code()) {
                throw timedOut("the mount's operation_timeout");
            }
            throw e;
        }
        return new Evicted(true);
    }

    private void requireMount() throws IOException {
        String type = Files.getFileStore(path).type();
        if (!type.contains("dbfs")) {
            throw CommandFailure.usage(
                    path + ": on a filesystem of type " + type + " (expected: a path in a dbfs mount)");
        }
    }
}
