package io.dbfs.console;

import com.google.gson.JsonObject;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** A whole reply to a browser, with a body that is not empty. */
record WebReply(int status, String type, byte[] body) {
    static final int OK = 200;
    static final int BAD_REQUEST = 400;
    static final int UNAUTHORIZED = 401;
    static final int FORBIDDEN = 403;
    static final int NOT_FOUND = 404;
    static final int METHOD_NOT_ALLOWED = 405;
    static final int INTERNAL_ERROR = 500;
    static final int UNAVAILABLE = 503;

    /** Scripts, styles and data come from this server alone, and no other site may show or read the console. */
    private static final String CONTENT_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
                    + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    static WebReply json(String text) {
        return new WebReply(OK, "application/json", text.getBytes(StandardCharsets.UTF_8));
    }

    /** {@code {"error": "..."}}. */
    static WebReply refusal(ConsoleRefusal refusal) {
        JsonObject error = new JsonObject();
        error.addProperty("error", refusal.text());
        return new WebReply(
                refusal.status(), "application/json", error.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Sets the security headers of every reply, including streams. */
    static void protect(Headers headers) {
        headers.set("Content-Security-Policy", CONTENT_POLICY);
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set("Cross-Origin-Opener-Policy", "same-origin");
        headers.set("Cross-Origin-Resource-Policy", "same-origin");
        headers.set("Cache-Control", "no-store");
    }

    void send(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }
}
