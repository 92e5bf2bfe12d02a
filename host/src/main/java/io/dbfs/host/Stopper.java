package io.dbfs.host;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.daemon.keeper.UnmountRequest;
import io.dbfs.daemon.process.Run;
import io.dbfs.daemon.process.RunDirectory;
import io.dbfs.daemon.process.RunningProcess;
import io.dbfs.daemon.process.User;
import io.dbfs.fuse.MountTable;
import io.dbfs.fuse.mount.MountPoints;
import io.dbfs.fuse.mount.Mounts;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Unmounts a filesystem, and waits until its daemon has flushed its changes and exited. */
public final class Stopper {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(60);

    /** Longer than an election and a cluster's replacement by its mirror. */
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(20);

    private Stopper() {}

    /**
     * Stops the daemon of a mount point, or removes the mount of a killed one.
     *
     * @param kind the expected kind; a daemon of another kind is reported and not stopped
     * @throws CommandFailure if there is none, the mount is in use, or its changes are not durable
     */
    public static void stop(Path directory, String kind, Mode mode, PrintWriter out) throws IOException {
        Path located = MountPoints.locate(directory);
        Optional<Run> found = RunDirectory.ofThisUser().find(located);
        if (found.isEmpty()) {
            withoutDaemon(located, mode, out);
            return;
        }
        Run run = found.get();
        if (!run.kind().equals(kind)) {
            throw CommandFailure.usage(located + ": was started by: dbfs " + run.kind() + "; stop it with: "
                    + Launcher.command() + (run.kind().equals(Run.UP) ? " down " : " umount ") + located);
        }
        if (mode == Mode.SAFE) {
            requireUnused(located);
            if (kind.equals(Run.MOUNT)) {
                requireSynced(located, out::println);
            }
        }
        end(run);
        if (MountPoints.typeAt(located).equals(Optional.of(MountPoints.DBFS))) {
            withoutDaemon(located, mode, out);
            return;
        }
        out.println(located + ": " + (kind.equals(Run.UP) ? "stopped" : "unmounted"));
    }

    private static void withoutDaemon(Path located, Mode mode, PrintWriter out) throws IOException {
        if (mode == Mode.FORCED
                && MountPoints.abortKilledDaemons()
                && MountPoints.typeAt(located).isEmpty()) {
            out.println(located + ": released the programs that were waiting for a killed daemon");
            return;
        }
        Optional<String> type = MountPoints.typeAt(located);
        if (type.isEmpty()) {
            throw CommandFailure.unavailable(located + ": not mounted, and no dbfs process is running for it");
        }
        if (!type.get().equals(MountPoints.DBFS)) {
            throw CommandFailure.failed(located + ": the filesystem mounted there is " + type.get() + ", not dbfs");
        }
        MountPoints.State state = MountPoints.probe(located);
        if (state == MountPoints.State.UNRESPONSIVE && mode == Mode.FORCED) {
            Mounts.abort(located);
            out.println(located + ": unmounted by force, because no daemon answered");
            return;
        }
        if (state == MountPoints.State.UNRESPONSIVE) {
            throw CommandFailure.failed(
                    located + ": no daemon answers; if a host keeper holds the mount, run `dbfs mount --host-keeper`"
                            + " first, or add --force, which may lose the latest changes");
        }
        if (state == MountPoints.State.DEAD) {
            MountPoints.clearDeadMount(located);
            out.println(located + ": removed the stale mount left by a killed daemon");
            return;
        }
        Optional<String> owner = MountPoints.userAt(located);
        if (owner.equals(User.uid())) {
            throw CommandFailure.failed(located + ": no daemon is recorded in " + User.runDirectory()
                    + "; it may have been started with a different DBFS_RUN or XDG_RUNTIME_DIR; you can also stop"
                    + " it with: fusermount -u " + located);
        }
        throw CommandFailure.failed(located + ": mounted by " + User.named(owner) + ", who can stop it with: "
                + Launcher.command() + " down " + located + " (or umount)");
    }

    /**
     * Checked first: once the daemon is stopping, programs would only get errors.
     *
     * @throws CommandFailure naming the programs that use the mount
     */
    public static void requireUnused(Path located) throws IOException {
        String users = FileUsers.describe(located);
        if (!users.isEmpty()) {
            throw CommandFailure.failed(located + ": in use by " + users + "; stop them, or add --force");
        }
    }

    /**
     * A daemon that exits can only log what it loses, while a running one keeps its journal until the servers are back.
     *
     * @throws CommandFailure unless the mount's changes are durable within 20 s
     */
    public static void requireSynced(Path located, Consumer<String> warnings) {
        // A snapshot has nothing to sync, and its root cannot be opened once it is deleted.
        if (MountTable.read().snapshotAt(located).isPresent() || trySync(located)) {
            return;
        }
        // A loss fails one sync, however long ago it was. Staying mounted would not undo it.
        if (!trySync(located)) {
            throw unsynced(located, "a sync failed (see the log of the mount)");
        }
        warnings.accept(located + ": earlier changes may be lost; the mount's log lists them");
    }

    private static boolean trySync(Path located) {
        FutureTask<Void> sync = new FutureTask<>(() -> {
            try (FileChannel root = FileChannel.open(located)) {
                root.force(true);
            }
            return null;
        });
        DaemonThreads.start("sync", sync);
        try {
            sync.get(SYNC_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException e) {
            // A user who cannot read the root may still unmount it.
            return e.getCause() instanceof AccessDeniedException;
        } catch (TimeoutException e) {
            throw unsynced(located, "the servers have not responded for " + SYNC_TIMEOUT.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CommandFailure.failed("interrupted");
        }
    }

    private static CommandFailure unsynced(Path located, String why) {
        return CommandFailure.failed(located + ": still mounted, because " + why
                + "; try again, or add --force, which may lose the latest changes");
    }

    private static void end(Run run) {
        run.process().ifPresent(process -> {
            RunningProcess ending = RunningProcess.of(process);
            if (!run.keeper().map(UnmountRequest::send).orElse(false)) {
                process.destroy();
            }
            awaitEnd(ending, "; its log: " + run.log());
        });
    }

    /**
     * Stops a daemon, and waits until it has flushed its changes.
     *
     * @param hint appended to the error message if the daemon does not exit
     */
    public static void end(ProcessHandle process, String hint) {
        RunningProcess ending = RunningProcess.of(process);
        process.destroy();
        awaitEnd(ending, hint);
    }

    private static void awaitEnd(RunningProcess ending, String hint) {
        try {
            if (!ending.awaitEnd(EXIT_TIMEOUT)) {
                throw CommandFailure.failed("process " + ending.pid() + " did not exit within "
                        + EXIT_TIMEOUT.toSeconds() + " s" + hint + "; as a last resort: kill -9 " + ending.pid());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CommandFailure.failed("interrupted");
        }
    }

    /** Selects whether a busy mount is stopped. */
    public enum Mode {
        /** Fails if the mount is in use or its changes are not durable. */
        SAFE,
        /** Stops the mount even if changes may be lost. */
        FORCED
    }
}
