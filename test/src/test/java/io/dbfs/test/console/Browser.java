package io.dbfs.test.console;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.test.harness.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Chromium without a window, with one page, driven by its DevTools protocol. Used by one thread. */
final class Browser implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Process process;
    private final Path downloads;
    private final WebSocket socket;
    private final Map<Integer, CompletableFuture<JsonObject>> replies = new ConcurrentHashMap<>();
    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final List<String> addresses = new CopyOnWriteArrayList<>();
    private final AtomicInteger loads = new AtomicInteger();
    private int calls;

    /** @param directory an existing one, for the profile and downloads */
    Browser(Path directory) throws IOException {
        Path profile = directory.resolve("profile");
        downloads = Files.createDirectory(directory.resolve("downloads"));
        process = new ProcessBuilder(
                        "chromium",
                        "--headless=new",
                        // It is root's in a container.
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--no-first-run",
                        "--ignore-certificate-errors",
                        "--remote-debugging-port=0",
                        "--user-data-dir=" + profile,
                        "about:blank")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("chromium.log").toFile())
                .start();
        try {
            socket = connect(profile.resolve("DevToolsActivePort"));
            for (String domain : List.of("Page", "Runtime", "Log", "Network", "DOM")) {
                call(domain + ".enable");
            }
            call("Browser.setDownloadBehavior", "behavior", "allow", "downloadPath", downloads.toString());
        } catch (IOException | RuntimeException | AssertionError e) {
            process.destroyForcibly();
            throw e;
        }
    }

    private WebSocket connect(Path port) throws IOException {
        Await.until("chromium listens", PATIENCE, () -> Files.size(port) > 0);
        HttpClient client = HttpClient.newHttpClient();
        URI pages = URI.create("http://127.0.0.1:" + Files.readAllLines(port).get(0) + "/json/list");
        try {
            JsonArray found = JsonParser.parseString(
                            client.send(HttpRequest.newBuilder(pages).build(), BodyHandlers.ofString())
                                    .body())
                    .getAsJsonArray();
            String address =
                    found.get(0).getAsJsonObject().get("webSocketDebuggerUrl").getAsString();
            return client.newWebSocketBuilder()
                    .buildAsync(URI.create(address), new Messages())
                    .join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /** Receives replies and events; a message comes in parts. */
    private final class Messages implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                accept(JsonParser.parseString(text.toString()).getAsJsonObject());
                text.setLength(0);
            }
            from.request(1);
            return CompletableFuture.completedFuture(null);
        }
    }

    private void accept(JsonObject message) {
        if (message.has("id")) {
            CompletableFuture<JsonObject> reply =
                    replies.remove(message.get("id").getAsInt());
            if (reply != null) {
                reply.complete(message);
            }
            return;
        }
        JsonObject event = message.getAsJsonObject("params");
        switch (message.get("method").getAsString()) {
            case "Network.requestWillBeSent" ->
                addresses.add(event.getAsJsonObject("request").get("url").getAsString());
            case "Page.loadEventFired" -> loads.incrementAndGet();
            case "Runtime.exceptionThrown" -> problems.add(event.toString());
            case "Log.entryAdded" -> problem(event.getAsJsonObject("entry"), "level");
            case "Runtime.consoleAPICalled" -> problem(event, "type");
            default -> {}
        }
    }

    private void problem(JsonObject entry, String level) {
        if (List.of("error", "warning").contains(entry.get(level).getAsString())) {
            problems.add(entry.toString());
        }
    }

    /** Calls a method; arguments are names and texts in turn. */
    private JsonObject call(String method, String... arguments) {
        JsonObject parameters = new JsonObject();
        for (int i = 0; i < arguments.length; i += 2) {
            parameters.addProperty(arguments[i], arguments[i + 1]);
        }
        return call(method, parameters);
    }

    private JsonObject call(String method, JsonObject parameters) {
        JsonObject message = new JsonObject();
        message.addProperty("id", ++calls);
        message.addProperty("method", method);
        message.add("params", parameters);
        CompletableFuture<JsonObject> reply = new CompletableFuture<>();
        replies.put(calls, reply);
        socket.sendText(message.toString(), true).join();
        JsonObject result =
                reply.orTimeout(PATIENCE.toSeconds() * 4, TimeUnit.SECONDS).join();
        if (result.has("error")) {
            throw new AssertionError(method + ": " + result.get("error"));
        }
        return result.getAsJsonObject("result");
    }

    /** Opens an address. */
    void open(String address) {
        call("Page.navigate", "url", address);
    }

    /** Returns when the new page is there; a script that the old one still ran would fail. */
    void reload() {
        int before = loads.get();
        call("Page.reload");
        Await.until("the page is loaded again", PATIENCE, () -> loads.get() > before);
    }

    /** The value of an expression, which may be a promise; empty for undefined. */
    String evaluate(String script) {
        JsonObject parameters = new JsonObject();
        parameters.addProperty("expression", script);
        parameters.addProperty("awaitPromise", true);
        parameters.addProperty("returnByValue", true);
        parameters.addProperty("userGesture", true);
        JsonObject result = call("Runtime.evaluate", parameters);
        if (result.has("exceptionDetails")) {
            throw new AssertionError(script + ": " + result.get("exceptionDetails"));
        }
        JsonElement value = result.getAsJsonObject("result").get("value");
        return value == null ? "" : value.isJsonPrimitive() ? value.getAsString() : value.toString();
    }

    /** Waits until an expression is true. */
    void await(String script) {
        try {
            Await.until(
                    script, PATIENCE, () -> evaluate("Boolean(" + script + ")").equals("true"));
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "; the page:\n" + text(), e);
        }
    }

    /** Waits until the page has a text that a person can see. */
    void awaitText(String text) {
        await("document.body.innerText.includes(" + quoted(text) + ")");
    }

    /** What a person can read now. */
    String text() {
        return evaluate("document.body.innerText");
    }

    /** Presses the first visible button or link with this label or text. */
    void press(String label) {
        String visible =
                "[...document.querySelectorAll('dialog[open] button, dialog[open] a, button, a')].find((one) =>"
                        + " one.checkVisibility() && [one.ariaLabel, one.textContent].includes(" + quoted(label) + "))";
        await(visible);
        evaluate(visible + ".click()");
    }

    /** Types a text into a field, in place of what is there. */
    void type(String selector, String text) {
        await("document.querySelector(" + quoted(selector) + ")?.checkVisibility()");
        evaluate("document.querySelector(" + quoted(selector) + ").focus(); document.activeElement.select()");
        call("Input.insertText", "text", text);
    }

    /** Presses Enter where the focus is. */
    void enter() {
        for (String type : List.of("keyDown", "keyUp")) {
            JsonObject key = new JsonObject();
            key.addProperty("type", type);
            key.addProperty("key", "Enter");
            key.addProperty("code", "Enter");
            key.addProperty("text", "\r");
            key.addProperty("windowsVirtualKeyCode", 13);
            call("Input.dispatchKeyEvent", key);
        }
    }

    /** Chooses a file of this host in the page's field for files. */
    void choose(Path file) {
        JsonObject root = call("DOM.getDocument").getAsJsonObject("root");
        JsonObject query = new JsonObject();
        query.add("nodeId", root.get("nodeId"));
        query.addProperty("selector", "input[type=file]");
        JsonObject chosen = new JsonObject();
        chosen.add("nodeId", call("DOM.querySelector", query).get("nodeId"));
        JsonArray files = new JsonArray();
        files.add(file.toString());
        chosen.add("files", files);
        call("DOM.setFileInputFiles", chosen);
    }

    /** As on a screen of this size, in pixels. */
    void resize(int width, int height, boolean dark) {
        JsonObject screen = new JsonObject();
        screen.addProperty("width", width);
        screen.addProperty("height", height);
        screen.addProperty("deviceScaleFactor", 1);
        screen.addProperty("mobile", false);
        call("Emulation.setDeviceMetricsOverride", screen);
        JsonObject scheme = new JsonObject();
        scheme.addProperty("name", "prefers-color-scheme");
        scheme.addProperty("value", dark ? "dark" : "light");
        JsonArray features = new JsonArray();
        features.add(scheme);
        JsonObject media = new JsonObject();
        media.add("features", features);
        call("Emulation.setEmulatedMedia", media);
    }

    /** Writes what is to be seen now to a PNG file. */
    void photograph(Path file) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.write(
                    file,
                    Base64.getDecoder()
                            .decode(call("Page.captureScreenshot").get("data").getAsString()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void deleteCookies() {
        call("Network.clearBrowserCookies");
    }

    /** Where downloads are stored. */
    Path downloads() {
        return downloads;
    }

    /** Errors and warnings in the browser's console since the last call. */
    List<String> takeProblems() {
        List<String> taken = new ArrayList<>(problems);
        problems.clear();
        return taken;
    }

    /** Of all requests so far. */
    List<String> addresses() {
        return List.copyOf(addresses);
    }

    private static String quoted(String text) {
        return new com.google.gson.JsonPrimitive(text).toString();
    }

    @Override
    public void close() {
        socket.abort();
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
