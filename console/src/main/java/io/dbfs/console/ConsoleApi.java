package io.dbfs.console;

import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpExchange;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.FairShares;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;

/** Answers {@code /api/...}, which docs/console-api.md describes. Thread-safe. */
final class ConsoleApi {
    /** Browsers take a cookie with this prefix only from this host, over TLS, for all its paths. */
    private static final String COOKIE = "__Host-dbfs";

    private static final String COOKIE_RULES = "; Path=/; Secure; HttpOnly; SameSite=Strict";
    private static final String CSRF_HEADER = "X-CSRF-Token";
    /** Logins are limited because they are slow and need no prior authentication. */
    private static final int LOGINS_AT_ONCE = 2;

    private static final WebReply DONE = WebReply.json("{}");
    /** This is a successful reply, because browsers would report a refusal as a page error. */
    private static final WebReply NO_SESSION = WebReply.json("{\"name\":null}");

    /** Browsers report a refusal as an error of the page, and do not show its reason to scripts that follow a page. */
    private static final WebReply LOGGED_OUT = PageStream.only("logout");

    /** The maximum amount of file data in one request. */
    private static final int PART_BYTES_MAX = 4 << 20;
    /** The approximate JSON size of the longest listing. */
    private static final int LISTING_BYTES = 8 << 20;

    /** The usual limit of the JSON of the {@link #RESULT_PAGES}. */
    private static final int RESULT_BYTES = 2 << 20;

    private static final Set<ConsolePage> RESULT_PAGES = Set.of(
            ConsolePage.SEARCH,
            ConsolePage.CHANGES,
            ConsolePage.TRANSFERS,
            ConsolePage.FILE_SNAPSHOTS,
            ConsolePage.VERSIONS);

    /** Concurrent requests of users who are not administrators. One user's share exceeds the six connections of a browser. */
    private static final int USER_REQUESTS_MAX = 16;

    private final FairShares<String> userRequests = new FairShares<>("console requests", USER_REQUESTS_MAX);
    private final ConsoleLogin login;
    private final ConsoleSessions sessions;
    private final SharedPages pages;
    private final PageStream streams;
    private final Semaphore logins = new Semaphore(LOGINS_AT_ONCE);
    private final MemoryBudget memory = new MemoryBudget(Duration.ofSeconds(3), System::nanoTime);

    ConsoleApi(ConsoleLogin login, ConsoleSessions sessions, SharedPages pages, PageStream streams) {
        this.login = login;
        this.sessions = sessions;
        this.pages = pages;
        this.streams = streams;
    }

    /**
     * Serves a request.
     *
     * @param name the path after {@code /api/}
     * @throws ConsoleRefusal if it is refused; nothing was sent then
     */
    void serve(HttpExchange exchange, String name) throws IOException {
        WebRequest request = new WebRequest(exchange);
        boolean aboutSession = name.equals("session");
        if (aboutSession && request.method().equals("POST")) {
            logIn(request).send(exchange);
            return;
        }
        Optional<ConsoleSession> known = request.cookie(COOKIE).flatMap(sessions::find);
        if (aboutSession && request.method().equals("GET")) {
            known.map(ConsoleApi::describe).orElse(NO_SESSION).send(exchange);
            return;
        }
        if (known.isEmpty() && request.wantsEvents()) {
            LOGGED_OUT.send(exchange);
            return;
        }
        ConsoleSession session = known.orElseThrow(
                () -> new ConsoleRefusal(WebReply.UNAUTHORIZED, "not logged in, or the session has expired"));
        if (!request.method().equals("GET") && !session.isOwnPage(request.header(CSRF_HEADER))) {
            throw new ConsoleRefusal(
                    WebReply.FORBIDDEN, CSRF_HEADER + ": missing or wrong (expected: csrf_token of the session)");
        }
        if (aboutSession) {
            logOut(request, session).send(exchange);
        } else if (session.account().administers()) {
            dispatch(request, name, session.account());
        } else {
            dispatchWithinShare(request, name, session.account());
        }
    }

    private void dispatchWithinShare(WebRequest request, String name, ConsoleAccount account) throws IOException {
        try {
            userRequests.acquire(account.name());
        } catch (FsException e) {
            throw new ConsoleRefusal(WebReply.UNAVAILABLE, String.valueOf(e.getMessage()));
        }
        try {
            dispatch(request, name, account);
        } finally {
            userRequests.release(account.name());
        }
    }

    private void dispatch(WebRequest request, String name, ConsoleAccount account) throws IOException {
        if (name.equals("content")) {
            content(request, account);
        } else {
            ConsolePage page = ConsolePage.named(name)
                    .orElseThrow(() -> new ConsoleRefusal(WebReply.NOT_FOUND, "no such endpoint: /api/" + name));
            serve(request, page, account);
        }
    }

    private void serve(WebRequest request, ConsolePage page, ConsoleAccount account) throws IOException {
        if (request.method().equals("POST")) {
            PageArguments arguments = request.arguments();
            WebReply done = WebReply.json(account.execute(new PageAction(page, arguments.text("action"), arguments)));
            if (page.isShared()) {
                streams.refresh();
            }
            done.send(request.exchange());
            return;
        }
        if (!request.method().equals("GET")) {
            throw unknownMethod(request);
        }
        PageQuery query = new PageQuery(page, request.query());
        if (request.wantsEvents() && page.isShared() && account.administers()) {
            streams.send(request.exchange(), account, query);
        } else if (page == ConsolePage.FILES) {
            memory.serve(request.exchange(), account.name(), LISTING_BYTES, () -> WebReply.json(account.read(query)));
        } else if (RESULT_PAGES.contains(page)) {
            memory.serve(request.exchange(), account.name(), RESULT_BYTES, () -> WebReply.json(account.read(query)));
        } else {
            WebReply.json(pages.read(account, query)).send(request.exchange());
        }
    }

    /** Reads or writes a part of a file. */
    private void content(WebRequest request, ConsoleAccount account) throws IOException {
        PageArguments arguments = request.query();
        long offset = arguments.number("offset", 0, Long.MAX_VALUE);
        HttpExchange exchange = request.exchange();
        if (request.method().equals("GET")) {
            int length = (int) arguments.number("length", 1, PART_BYTES_MAX);
            memory.serve(exchange, account.name(), length, () -> {
                FilePart part = account.readFile(arguments.text("path"), offset, length);
                exchange.getResponseHeaders().set("X-File-Version", part.version());
                exchange.getResponseHeaders().set("X-File-Size", String.valueOf(part.size()));
                return new WebReply(WebReply.OK, "application/octet-stream", part.bytes());
            });
        } else if (request.method().equals("PUT")) {
            int length = request.length(PART_BYTES_MAX);
            memory.serve(exchange, account.name(), length, () -> {
                account.writeFile(arguments.text("transfer"), offset, request.part(length), arguments.isTrue("last"));
                return DONE;
            });
        } else {
            throw unknownMethod(request);
        }
    }

    private WebReply logIn(WebRequest request) throws IOException {
        String token = request.arguments().text("token");
        if (!logins.tryAcquire()) {
            throw new ConsoleRefusal(WebReply.UNAVAILABLE, "too many concurrent logins; try again");
        }
        try {
            ConsoleSession session = sessions.begin(login.open(token));
            request.exchange().getResponseHeaders().set("Set-Cookie", COOKIE + "=" + session.id() + COOKIE_RULES);
            return describe(session);
        } finally {
            logins.release();
        }
    }

    private WebReply logOut(WebRequest request, ConsoleSession session) {
        if (!request.method().equals("DELETE")) {
            throw unknownMethod(request);
        }
        sessions.end(session);
        request.exchange().getResponseHeaders().set("Set-Cookie", COOKIE + "=; Max-Age=0" + COOKIE_RULES);
        return DONE;
    }

    private static ConsoleRefusal unknownMethod(WebRequest request) {
        return new ConsoleRefusal(
                WebReply.METHOD_NOT_ALLOWED, "the method " + request.method() + " is not allowed here");
    }

    private static WebReply describe(ConsoleSession session) {
        JsonObject description = new JsonObject();
        description.addProperty("name", session.account().name());
        description.addProperty("administers", session.account().administers());
        description.addProperty("read_only", session.account().isReadOnly());
        description.addProperty("csrf_token", session.csrfToken());
        return WebReply.json(description.toString());
    }
}
