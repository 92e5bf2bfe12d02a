package io.dbfs.cli;

import io.dbfs.cli.local.Servers;
import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.system.Background;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.daemon.process.ServiceWatchdog;
import io.dbfs.daemon.process.ShutdownSequence;
import io.dbfs.daemon.process.SystemdNotifier;
import io.dbfs.daemon.process.User;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Shared by {@code supernode} and {@code node}: reads the file, and serves until shutdown. */
final class ServerCommand {
    private static final String READ_ONLY = "Read-only file system";

    @Option(names = "-c", paramLabel = "FILE", description = "The configuration file of the server.")
    private @Nullable Path file;

    /** Starts a server and returns after it has ended. */
    void serve(Start start, CommonOptions common, CommandLine command) {
        // Not a required option, because subcommands would inherit it.
        if (file == null) {
            throw new ParameterException(command, "Missing required option: '-c=FILE'");
        }
        PrintWriter out = command.getOut();
        Logs.ofServer(common, Servers.logs(file));
        SystemdNotifier.starting();
        ServiceWatchdog.begin();
        try (ShutdownSequence lifetime = ShutdownSequence.begin()) {
            Servers.Server server = start.from(file);
            lifetime.add(server.name(), server.handle());
            server.status().accept(status -> {
                out.println(server.name() + ": " + status);
                out.flush();
                SystemdNotifier.ready(status);
                Background.released();
            });
            CompletableFuture<Void> unused = server.failed().thenRun(lifetime::askToEnd);
            lifetime.awaitEnd();
            String failure = server.failed().getNow("");
            if (!failure.isEmpty()) {
                // Exit: systemd starts a new process, which may succeed.
                throw CommandFailure.failed(failure);
            }
            SystemdNotifier.stopping();
        } catch (FileSystemException e) {
            throw isForbidden(e) ? forbidden(e, file) : new UncheckedIOException(e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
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
