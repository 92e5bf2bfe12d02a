package io.dbfs.console;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Parses a browser's request. */
record WebRequest(HttpExchange exchange) {
    private static final int BODY_BYTES_MAX = 16 << 10;

    String method() {
        return exchange.getRequestMethod();
    }

    @Nullable
    String header(String name) {
        return exchange.getRequestHeaders().getFirst(name);
    }

    /** Returns whether the browser requests a stream of updates. */
    boolean wantsEvents() {
        String accept = header("Accept");
        return accept != null && accept.contains("text/event-stream");
    }

    Optional<String> cookie(String name) {
        List<String> headers = exchange.getRequestHeaders().getOrDefault("Cookie", List.of());
        return headers.stream()
                .flatMap(header -> Arrays.stream(header.split(";")))
                .map(String::strip)
                .filter(cookie -> cookie.startsWith(name + "="))
                .map(cookie -> cookie.substring(name.length() + 1))
                .findFirst();
    }

    /**
     * The object in the body. Another site's form cannot send this type.
     *
     * @throws ConsoleRefusal if it is invalid
     */
    private JsonObject object() throws IOException {
        String type = header("Content-Type");
        if (type == null || !type.startsWith("application/json")) {
            throw new ConsoleRefusal(WebReply.BAD_REQUEST, "Content-Type: " + type + " (expected: application/json)");
        }
        byte[] body = exchange.getRequestBody().readNBytes(BODY_BYTES_MAX + 1);
        if (body.length > BODY_BYTES_MAX) {
            throw tooLong(BODY_BYTES_MAX);
        }
        try {
            JsonElement parsed = JsonParser.parseString(new String(body, StandardCharsets.UTF_8));
            if (parsed.isJsonObject()) {
                return parsed.getAsJsonObject();
            }
        } catch (JsonParseException e) {
            throw notAnObject();
        }
        throw notAnObject();
    }

    private static ConsoleRefusal notAnObject() {
        return new ConsoleRefusal(WebReply.BAD_REQUEST, "the request is not a JSON object");
    }

    /** Returns the arguments in the query string. */
    PageArguments query() {
        String query = exchange.getRequestURI().getRawQuery();
        Map<String, String> values = new HashMap<>();
        for (String part : query == null ? new String[0] : query.split("&")) {
            int end = part.indexOf('=');
            if (end > 0) {
                values.put(decode(part.substring(0, end)), decode(part.substring(end + 1)));
            }
        }
        return new PageArguments(values);
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    /**
     * The members of the object in the body that are no objects themselves.
     *
     * @throws ConsoleRefusal if it is invalid
     */
    PageArguments arguments() throws IOException {
        return new PageArguments(object().entrySet().stream()
                .filter(member -> member.getValue().isJsonPrimitive())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, member -> member.getValue().getAsString())));
    }

    /** The announced length of the body; the limit if it is longer or not announced. */
    int length(int bytesMax) {
        String length = header("Content-Length");
        return length != null && length.matches("[0-9]{1,9}") ? Math.min(bytesMax, Integer.parseInt(length)) : bytesMax;
    }

    /**
     * A part of a file in the body.
     *
     * @throws ConsoleRefusal if it is too long
     */
    byte[] part(int bytesMax) throws IOException {
        byte[] part = exchange.getRequestBody().readNBytes(bytesMax + 1);
        if (part.length > bytesMax) {
            throw tooLong(bytesMax);
        }
        return part;
    }

    private static ConsoleRefusal tooLong(int bytesMax) {
        return new ConsoleRefusal(
                WebReply.BAD_REQUEST, "the request is too long (expected: at most " + bytesMax + " bytes)");
    }
}
