package io.dbfs.test.harness;

import com.google.gson.Gson;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A process that runs one {@code dbfs} command after the other, which saves the start of a JVM for each. A request is a
 * line with the arguments in JSON, and the reply is a line with the result.
 */
final class ResidentCommands {
    private static final Duration TIMEOUT = Duration.ofMinutes(6);
    private static final int HEAP_MEGABYTES = 192;
    private static final Gson JSON = new Gson();

    private final Process process;
    private final Path log;
    private final BufferedWriter requests;
    private final BufferedReader replies;

    /** @param enter the command that runs another one in the namespaces of a host, with which this process ends */
    ResidentCommands(List<String> enter, Path log) throws IOException {
        ProcessBuilder builder = DbfsCommand.builder(
                SharedClasses.flagsWithTests(), ResidentCommands.class.getName(), HEAP_MEGABYTES, List.of());
        builder.command().addAll(0, enter);
        this.log = log;
        process = builder.redirectInput(ProcessBuilder.Redirect.PIPE)
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        requests = process.outputWriter(StandardCharsets.UTF_8);
        replies = process.inputReader(StandardCharsets.UTF_8);
    }

    /** Serves requests until the end of the input. */
    public static void main(String[] unused) throws IOException {
        PrintStream replies = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        System.setIn(InputStream.nullInputStream());
        System.setOut(System.err);
        for (String request = requests.readLine(); request != null; request = requests.readLine()) {
            replies.println(JSON.toJson(DbfsCommand.runInProcess(JSON.fromJson(request, String[].class))));
        }
        System.exit(0);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    DbfsCommand.Result run(String... arguments) throws IOException {
        CompletableFuture<Void> timeout = CompletableFuture.runAsync(
                this::kill, CompletableFuture.delayedExecutor(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        try {
            requests.write(JSON.toJson(arguments) + "\n");
            requests.flush();
            String reply = replies.readLine();
            if (reply == null) {
                throw new AssertionError("dbfs " + String.join(" ", arguments) + " has crashed, or did not end within "
                        + TIMEOUT.toSeconds() + " s\n" + Files.readString(log));
            }
            return JSON.fromJson(reply, DbfsCommand.Result.class);
        } finally {
            timeout.cancel(false);
        }
    }

    private void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
