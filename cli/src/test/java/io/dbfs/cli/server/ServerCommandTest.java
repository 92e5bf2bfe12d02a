package io.dbfs.cli.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.host.CommandError;
import io.dbfs.server.Servers.Server;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

class ServerCommandTest {
    @TempDir
    private Path directory;

    private final CompletableFuture<String> failed = new CompletableFuture<>();
    private final StringWriter out = new StringWriter();

    @Test
    void aServerThatIsRefusedIsNeverSaidToBeReady() throws IOException {
        failed.complete("its name is taken");
        assertEquals("1 its name is taken", run(listener -> {}));
        assertEquals("", out.toString());
    }

    @Test
    void aServerIsReadyWhenItSaysSo() throws IOException {
        run(listener -> {
            listener.accept("serving");
            failed.complete("the test is over");
        });
        assertEquals("node n: serving\n", out.toString());
    }

    /** Runs a server until it fails; returns the exit status and the output. */
    private String run(Consumer<Consumer<String>> status) throws IOException {
        Path file = Files.writeString(directory.resolve("any.yaml"), "name: n\n");
        String[] said = {""};
        CommandLine line = new CommandLine(new Fake(status));
        line.setOut(new PrintWriter(out, true));
        line.setExecutionExceptionHandler((failure, command, parsed) -> {
            said[0] = CommandError.about(failure).line();
            return CommandError.about(failure).exitCode();
        });
        return line.execute("-c", file.toString()) + " " + said[0];
    }

    @Command
    private final class Fake implements Callable<Integer> {
        @Spec
        private CommandSpec spec;

        @Mixin
        private ServerOptions server;

        private final Consumer<Consumer<String>> status;

        Fake(Consumer<Consumer<String>> status) {
            this.status = status;
        }

        @Override
        public Integer call() throws IOException {
            server.serve(file -> new Server("node n", status, () -> true, failed, () -> {}), false, spec.commandLine());
            return 0;
        }
    }
}
