package io.dbfs.cli.server;

import com.google.gson.JsonObject;
import io.dbfs.admin.connection.Addresses;
import io.dbfs.common.CommandFailure;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The argument and the output of commands that change which processes are the supernode. */
final class SupernodeChange {
    @Parameters(index = "0", paramLabel = "HOST:PORT", description = "The API address of the process.")
    private String address;

    @Option(names = "--json", description = "Print the output as JSON.")
    private boolean json;

    /** The process to add or to remove. */
    String address() {
        List<String> parsed = Addresses.parse("HOST:PORT", address);
        if (parsed.size() > 1) {
            throw CommandFailure.usage("HOST:PORT: " + address + " (expected: one process at a time)");
        }
        return parsed.get(0);
    }

    /**
     * Prints what was done.
     *
     * @param result one word, for programs
     * @param text continues a sentence that begins with the address
     */
    void print(PrintWriter out, String result, String text) {
        if (json) {
            JsonObject object = new JsonObject();
            object.addProperty("address", address);
            object.addProperty("result", result);
            out.println(object);
        } else {
            out.println(address + " " + text);
        }
        out.flush();
    }
}
