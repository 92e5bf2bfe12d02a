package io.dbfs.console;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.support.http.HttpListener;
import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The web console of a process. Thread-safe. */
public final class ConsoleServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleServer.class);
    private static final String API = "/api/";
    /** Exceeds the number of streams, so that threads remain for other requests. */
    private static final int THREADS = PageStream.STREAMS_MAX + 8;

    private static final int WAITING_MAX = 64;
    private static final long IDLE_SECONDS = 30;

    private final HttpServer server;
    private final WebFiles files = new WebFiles();
    private final ConsoleSessions sessions;
    private final SharedPages pages;
    private final PageStream streams;
    private final ConsoleApi api;
    private final ThreadPoolExecutor threads;
    private final ScheduledThreadPoolExecutor expiry =
            new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("console-sessions"));

    private ConsoleServer(HttpServer server, ConsoleLogin login, LongSupplier nanoTime) throws IOException {
        this.server = server;
        sessions = new ConsoleSessions(nanoTime);
        pages = new SharedPages(nanoTime);
        streams = new PageStream(pages, nanoTime);
        api = new ConsoleApi(login, sessions, pages, streams);
        // A connection beyond the bound is closed. Without browsers there are no threads.
        threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING_MAX),
                DaemonThreads.factory("console"));
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Begins to serve.
     *
     * @param setting the name of the address's setting, for the error
     * @param address "host:port"; port 0 takes a free one
     * @param security its certificate is shown to browsers; without one, they send cookies only to a loopback address
     * @param nanoTime a monotonic clock
     * @throws IOException with one line for the user if it cannot listen there
     */
    public static ConsoleServer start(
            String setting, String address, TransportSecurity security, ConsoleLogin login, LongSupplier nanoTime)
            throws IOException {
        HttpServer server = HttpListener.open(setting, address, security.httpServer(), HttpListener.Clients.ANYBODY);
        ConsoleServer console = new ConsoleServer(server, login, nanoTime);
        server.setExecutor(console.threads);
        server.createContext("/", console::serve);
        server.start();
        var unused = console.expiry.scheduleWithFixedDelay(console::expire, 1, 1, TimeUnit.MINUTES);
        unused = console.expiry.scheduleWithFixedDelay(console.sessions::endRevoked, 2, 2, TimeUnit.SECONDS);
        return console;
    }

    /** The port it listens on. */
    public int port() {
        return server.getAddress().getPort();
    }

    private void expire() {
        sessions.expire();
        pages.clear();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            WebReply.protect(exchange.getResponseHeaders());
            try {
                answer(exchange, exchange.getRequestURI().getPath());
            } catch (ConsoleRefusal refusal) {
                WebReply.refusal(refusal).send(exchange);
            } catch (RuntimeException e) {
                LOG.error(
                        "the console cannot answer {}", exchange.getRequestURI().getPath(), e);
                WebReply.refusal(new ConsoleRefusal(
                                WebReply.INTERNAL_ERROR, "internal error; see the log of the supernode"))
                        .send(exchange);
            }
        }
    }

    private void answer(HttpExchange exchange, String path) throws IOException {
        if (path.startsWith(API)) {
            api.serve(exchange, path.substring(API.length()));
        } else if (exchange.getRequestMethod().equals("GET")) {
            files.find(path)
                    .orElseThrow(() -> new ConsoleRefusal(WebReply.NOT_FOUND, "page not found"))
                    .send(exchange);
        } else {
            throw new ConsoleRefusal(WebReply.METHOD_NOT_ALLOWED, "pages are read-only");
        }
    }

    /** Ends all sessions. */
    @Override
    public void close() {
        streams.close();
        server.stop(0);
        threads.shutdown();
        expiry.shutdown();
        sessions.close();
    }
}
