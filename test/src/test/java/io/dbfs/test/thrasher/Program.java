package io.dbfs.test.thrasher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A process that makes system calls on request. This JVM must not open files on a mount: each process that it starts closes
 * the inherited descriptors, and would block while the mount is paused. Used by one thread at a time.
 */
final class Program implements AutoCloseable {
    private static final Gson JSON = new GsonBuilder().disableHtmlEscaping().create();
    private final Journal journal;
    private final Process process;

    Program(Journal journal) {
        this.journal = journal;
        try (InputStream source = Objects.requireNonNull(Program.class.getResourceAsStream("/thrasher/calls.py"))) {
            process = new ProcessBuilder("python3", "-c", new String(source.readAllBytes(), StandardCharsets.UTF_8))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Makes one of the calls that {@code calls.py} defines, given as its name and its arguments.
     *
     * @throws CallFailure if it fails
     */
    JsonElement call(Object... request) {
        String text = Stream.of(request)
                .map(part -> part instanceof ByteString data ? data.size() + " bytes" : part.toString())
                .collect(Collectors.joining(" "));
        journal.trace(text);
        try {
            process.outputWriter()
                    .write(JSON.toJson(Stream.of(request)
                                    .map(part -> part instanceof ByteString data
                                            ? Base64.getEncoder().encodeToString(data.toByteArray())
                                            : part)
                                    .toList())
                            + "\n");
            process.outputWriter().flush();
            JsonObject reply = JsonParser.parseString(
                            Objects.requireNonNull(process.inputReader().readLine(), "the program has exited"))
                    .getAsJsonObject();
            if (reply.has("error")) {
                journal.trace("failed: " + reply);
                throw new CallFailure(
                        reply.get("error").getAsString(),
                        text + ": " + reply.get("message").getAsString());
            }
            return reply.get("result");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes a call that returns data. */
    ByteString read(Object... request) {
        return decode(call(request));
    }

    /** An open file. */
    record Descriptor(Program program, int number) implements AutoCloseable {
        @Override
        public void close() {
            program.call("close", number);
        }
    }

    /** The flags are separated by spaces, and lack the prefix {@code O_}. */
    Descriptor open(String path, String flags) {
        return new Descriptor(this, call("open", path, flags).getAsInt());
    }

    /** Reads a tree that does not change, and checks its sizes and link counts. The files in {@code unread} appear empty. */
    Tree scan(String root, Set<String> unread) {
        Map<String, JsonElement> entries = call(
                        "scan",
                        root,
                        unread.stream().map(path -> root + "/" + path).toList())
                .getAsJsonObject()
                .asMap();
        Map<String, Long> names = new HashMap<>();
        entries.forEach((path, entry) -> names.put(
                path,
                entry.isJsonNull()
                        ? Tree.DIRECTORY
                        : entry.getAsJsonObject().get("inode").getAsLong()));
        Map<Long, ByteString> contents = new HashMap<>();
        entries.forEach((path, entry) -> {
            if (entry instanceof JsonObject file) {
                long inode = file.get("inode").getAsLong();
                ByteString data = decode(file.get("data"));
                contents.put(inode, data);
                assertEquals(data.size(), file.get("size").getAsInt(), "the size of " + root + "/" + path);
                // A tree that a restore has replaced keeps its links until it is deleted.
                assertTrue(
                        Collections.frequency(names.values(), inode)
                                <= file.get("links").getAsInt(),
                        "the link count of " + root + "/" + path);
            }
        });
        return new Tree(names, contents);
    }

    private static ByteString decode(JsonElement encoded) {
        return ByteString.copyFrom(Base64.getDecoder().decode(encoded.getAsString()));
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
