package io.dbfs.cli.server;

import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.log.Logs;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.TimeSource;
import io.dbfs.common.log.LogFormat;
import io.dbfs.daemon.keeper.HostKeeper;
import io.dbfs.daemon.process.ShutdownSequence;
import io.dbfs.natives.NativeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code dbfs host-keeper}. */
@Command(
        name = "host-keeper",
        description = {
            "Holds a mount while the container that serves it is replaced.",
            "The command stays in the foreground. It holds the mount of a `dbfs mount --host-keeper SOCKET` in another container, and"
                    + " hands it to the next such command. Both containers need the PID namespace of the host."
        },
        footer = "dbfs host-keeper /run/dbfs-keeper/socket")
final class HostKeeperCommand extends BaseCommand {
    private static final long CHECK_SECONDS = 5;

    @Parameters(index = "0", paramLabel = "SOCKET", description = "The Unix socket to listen on.")
    private Path socket;

    @Override
    protected void run() {
        HostKeeper keeper = start();
        Logs.ofServer(verbose(), LogFormat.TEXT);
        try (ShutdownSequence lifetime = ShutdownSequence.begin()) {
            ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
            Future<?> _ = timer.scheduleWithFixedDelay(keeper::expire, CHECK_SECONDS, CHECK_SECONDS, TimeUnit.SECONDS);
            lifetime.add("timer", timer::shutdownNow);
            lifetime.add("host keeper", keeper::awaitDispensable);
            out().println("host-keeper: listening on " + socket);
            lifetime.awaitEnd();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private HostKeeper start() {
        try {
            return HostKeeper.start(socket, TimeSource.SYSTEM);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(String.valueOf(e.getMessage()));
        } catch (NativeException e) {
            throw CommandFailure.failed(
                    socket + ": " + e.getMessage() + " (expected: a path in a directory that this user can write to)");
        } catch (IOException e) {
            throw CommandFailure.failed(socket + ": " + e.getMessage());
        }
    }
}
