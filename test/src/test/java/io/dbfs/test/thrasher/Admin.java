package io.dbfs.test.thrasher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonStreamParser;
import io.dbfs.test.harness.DbfsCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Runs {@code dbfs} commands in this JVM. Their arguments are separated by spaces. Thread-safe. */
record Admin(Tasks tasks, Journal journal) {
    DbfsCommand.Result attempt(String command) {
        boolean isOffline = command.matches("backup (restore|verify) .*");
        journal.trace("dbfs " + command);
        DbfsCommand.Result result = DbfsCommand.runInProcess(
                (command + (isOffline ? "" : " --supernodes " + Site.SUPERNODES)).split(" ", -1));
        if (!result.err().isEmpty()) {
            journal.trace("status " + result.status() + ": " + result.err().strip());
        }
        return result;
    }

    /** Returns the output of a command that must succeed at the first attempt. */
    String require(String command) {
        DbfsCommand.Result result = attempt(command);
        assertEquals(0, result.status(), () -> "dbfs " + command + ": " + result.out() + result.err());
        return result.out();
    }

    /** Repeats a command until it succeeds, as an operator would during a fault, and returns its output. */
    String run(String command) {
        return runUntil(command, result -> result.status() == 0);
    }

    String runUntil(String command, Predicate<DbfsCommand.Result> isDone) {
        String[] output = {""};
        tasks.await("dbfs " + command + " succeeds", () -> {
            DbfsCommand.Result result = attempt(command);
            output[0] = result.out();
            return isDone.test(result) ? List.of() : List.of(result);
        });
        return output[0];
    }

    /** Returns the JSON objects that a command prints, in an array or one after the other, whatever its exit status. */
    List<JsonObject> list(String command) {
        List<JsonObject> all = new ArrayList<>();
        new JsonStreamParser(
                        runUntil(command + " --json", result -> !result.out().isBlank()))
                .forEachRemaining(
                        value -> all.addAll(value.isJsonArray() ? objects(value) : List.of(value.getAsJsonObject())));
        return all;
    }

    JsonObject object(String command) {
        return list(command).get(0);
    }

    static List<JsonObject> objects(JsonElement array) {
        return array.getAsJsonArray().asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    /** Returns a member as text, which is empty if the member is null or missing. */
    static String text(JsonObject object, String member) {
        return object.has(member) && !object.get(member).isJsonNull()
                ? object.get(member).getAsString()
                : "";
    }
}
