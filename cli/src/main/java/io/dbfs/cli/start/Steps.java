package io.dbfs.cli.start;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.PrintWriter;

/** What the command has done so far: lines for people at once, or one JSON object for programs at the end. */
final class Steps {
    private final PrintWriter out;
    private final boolean json;
    private final JsonArray done = new JsonArray();

    Steps(PrintWriter out, boolean json) {
        this.out = out;
        this.json = json;
    }

    /**
     * Adds one.
     *
     * @param action a word, such as {@code stopped}
     * @param subject what it was done to
     */
    void add(String action, String subject) {
        if (json) {
            JsonObject step = new JsonObject();
            step.addProperty("action", action);
            step.addProperty("subject", subject);
            done.add(step);
        } else {
            out.printf("%-8s %s%n", action, subject);
            out.flush();
        }
    }

    /** Ends the output of a command that has succeeded. */
    void finish() {
        if (json) {
            JsonObject object = new JsonObject();
            object.addProperty("result", done.isEmpty() ? "unchanged" : "left");
            object.add("steps", done);
            out.println(object);
        } else if (done.isEmpty()) {
            out.println("this host does not belong to a system");
        }
        out.flush();
    }
}
