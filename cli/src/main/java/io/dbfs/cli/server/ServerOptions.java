package io.dbfs.cli.server;

import io.dbfs.cli.log.Logs;
import io.dbfs.common.CommandFailure;
import io.dbfs.daemon.process.ServiceWatchdog;
import io.dbfs.daemon.process.ShutdownSequence;
import io.dbfs.daemon.process.SystemdNotifier;
import io.dbfs.daemon.process.User;
import io.dbfs.host.Background;
import io.dbfs.server.Servers;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The configuration file of a server, and the life cycle of its process. */
final class ServerOptions {
    private static final String READ_ONLY = "Read-only file system";

    @Option(names = "-c", paramLabel = "FILE", description = "The configuration file of the server.")
    private @Nullable Path file;

    /** Starts a server and returns after it has stopped. */
    void serve(Start start, boolean verbose, CommandLine command) throws IOException {
        // Not a required option, because subcommands would inherit it.
        if (file == null) {
            throw new ParameterException(command, "Missing required option: '-c=FILE'");
        }
        PrintWriter out = command.getOut();
        Logs.ofServer(verbose, Servers.logs(file));
        SystemdNotifier.starting();
        ServiceWatchdog.begin();
        try (ShutdownSequence lifetime = ShutdownSequence.begin()) {
            Optional<StartingFile> starting = StartingFile.create(System.getenv(StartingFile.VARIABLE));
            Servers.Server server = start.from(file);
            lifetime.add(server.name(), server.handle());
            starting.ifPresent(marker -> lifetime.add("the wait for the group", marker.removeWhen(server.rejoined())));
            server.status().accept(status -> {
                out.println(server.name() + ": " + status);
                out.flush();
                SystemdNotifier.ready(status);
                Background.released();
            });
            CompletableFuture<Void> _ = server.failed().thenRun(lifetime::requestShutdown);
            lifetime.awaitEnd();
            String failure = server.failed().getNow("");
            if (!failure.isEmpty()) {
                // Exit: systemd starts a new process, which may succeed.
                throw CommandFailure.failed(failure);
            }
            SystemdNotifier.stopping();
        } catch (FileSystemException e) {
            if (isForbidden(e)) {
                throw forbidden(e, file);
            }
            throw e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Under systemd, everything but the data directory is read-only. */
    private static boolean isForbidden(FileSystemException e) {
        return !User.isRoot() && (e instanceof AccessDeniedException || READ_ONLY.equals(e.getReason()));
    }

    private static CommandFailure forbidden(FileSystemException e, Path file) {
        return CommandFailure.failed(e.getFile() + ": " + Objects.requireNonNullElse(e.getReason(), "permission denied")
                + "; to make the data directory writable for the systemd unit, run: sudo dbfs config prepare " + file);
    }

    /** Starts a server. */
    @FunctionalInterface
    interface Start {
        Servers.Server from(Path file) throws IOException;
    }
}
