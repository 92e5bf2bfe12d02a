package io.dbfs.test.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.dbfs.proto.BackupTargetStatus;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.DbfsCommand.Result;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.ResticKey;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs the commands of content backups on one system. Those that mount are processes of their own, and their arguments have no spaces. */
public record BackupSite(Deployment system, Path scratch) {
    private static final Path TREE =
            Path.of("../scripts/lib/backup_tree.py").toAbsolutePath().normalize();

    /** A command that is running. */
    record Running(Process process, Path out, Path err) {
        Result await() throws IOException {
            return new Result(process.onExit().join().exitValue(), Files.readString(out), Files.readString(err));
        }
    }

    Running start(String command) throws IOException {
        ProcessBuilder builder = DbfsCommand.builder(
                192,
                List.of((command + " --supernodes " + String.join(",", system.supernodeAddresses())).split(" ", -1)));
        builder.environment().put("DBFS_SECURITY", system.security().path().toString());
        builder.environment().put("DBFS_RUN", scratch.resolve("run").toString());
        builder.environment().put("RESTIC_CACHE_DIR", scratch.resolve("cache").toString());
        Path out = Files.createTempFile(scratch, "command", ".out");
        Path err = Files.createTempFile(scratch, "command", ".err");
        return new Running(
                builder.directory(scratch.toFile())
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile())
                        .start(),
                out,
                err);
    }

    Result attempt(String command) throws IOException {
        return command.matches("backup (run|contents|target add|target set .*-file) .*")
                ? start(command).await()
                : system.dbfs(command.split(" ", -1));
    }

    public String dbfs(String command) throws IOException {
        Result result = attempt(command);
        assertEquals(0, result.status(), () -> command + ": " + result);
        return result.out();
    }

    JsonElement json(String command) throws IOException {
        return JsonParser.parseString(dbfs(command + " --json"));
    }

    /** Runs a command that must fail with one line, after any warnings, and returns all that it has printed there. */
    public String fails(String command, String message) throws IOException {
        return assertFailure(attempt(command), message);
    }

    static String assertFailure(Result result, String message) {
        List<String> errors = result.err()
                .lines()
                .filter(line -> !line.startsWith("warning: "))
                .toList();
        assertTrue(result.status() != 0 && errors.size() == 1 && errors.get(0).contains(message), result::toString);
        return result.err();
    }

    /** Adds a target whose repository is the directory of the same name, with the password in the file "password". */
    public void addTarget(String name, String options) throws IOException {
        Files.writeString(scratch.resolve("password"), "correct horse\n");
        dbfs(("backup target add " + name + " ./" + name + " --password-file password " + options).strip());
        ResticKey.weaken(scratch.resolve(name), scratch.resolve("password"));
    }

    BackupTargetStatus target(String name) {
        return system.status().getBackupTargetsList().stream()
                .filter(status -> status.getTarget().getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    List<String> backups(String target) throws IOException {
        return json("backup contents list " + target).getAsJsonArray().asList().stream()
                .map(backup -> backup.getAsJsonObject().get("id").getAsString())
                .toList();
    }

    String onMount(String script) {
        return Shell.run(system.mount(), script);
    }

    String restic(String repository, String arguments) {
        return Shell.run(scratch, "restic --no-cache -q -p password -r " + repository + " " + arguments);
    }

    static String tree(String action, Path directory) {
        return Shell.run(directory, "python3 " + TREE + " " + action + " .");
    }
}
