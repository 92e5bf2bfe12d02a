package io.dbfs.console;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tracks login sessions. They are kept only in memory, and are lost when the process exits. Thread-safe. */
final class ConsoleSessions implements AutoCloseable {
    /** A session expires after this time without a request. An open page sends requests continuously. */
    static final Duration IDLE_MAX = Duration.ofMinutes(30);

    static final Duration LIFETIME = Duration.ofHours(12);
    /** The limit for all administrators, and separately for all other users. A further login ends a session of the same kind. */
    static final int SESSIONS_MAX = 20;

    /** The limit for one user token. A further login ends one of that token's sessions. */
    static final int USER_SESSIONS_MAX = 5;

    private static final int SECRET_BYTES = 32;

    private final LongSupplier nanoTime;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, Entry> entries = new HashMap<>();

    private static final class Entry {
        private final ConsoleSession session;
        private long usedNanos;

        Entry(ConsoleSession session) {
            this.session = session;
            this.usedNanos = session.begunNanos();
        }
    }

    /** @param nanoTime a monotonic clock */
    ConsoleSessions(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    ConsoleSession begin(ConsoleAccount account) {
        ConsoleSession session = new ConsoleSession(secret(), secret(), account, nanoTime.getAsLong());
        Optional<ConsoleSession> surplus;
        synchronized (this) {
            surplus = displacedBy(session);
            surplus.ifPresent(ended -> entries.remove(ended.id()));
            entries.put(session.id(), new Entry(session));
        }
        surplus.ifPresent(ended -> ended.account().close());
        return session;
    }

    /** Returns the session that must end to make room: the longest idle one of the account with the most sessions. */
    private Optional<ConsoleSession> displacedBy(ConsoleSession added) {
        ConsoleAccount account = added.account();
        Map<String, List<Entry>> byName = entries.values().stream()
                .filter(entry -> entry.session.account().administers() == account.administers())
                .collect(Collectors.groupingBy(entry -> entry.session.account().name()));
        List<Entry> own = byName.getOrDefault(account.name(), List.of());
        Comparator<Entry> idleness = Comparator.comparingLong(entry -> added.begunNanos() - entry.usedNanos);
        if (!account.administers() && own.size() >= USER_SESSIONS_MAX) {
            return own.stream().max(idleness).map(entry -> entry.session);
        }
        if (byName.values().stream().mapToInt(List::size).sum() < SESSIONS_MAX) {
            return Optional.empty();
        }
        int most = byName.values().stream().mapToInt(List::size).max().orElseThrow();
        Stream<Entry> candidates = own.size() == most
                ? own.stream()
                : byName.values().stream().filter(held -> held.size() == most).flatMap(List::stream);
        return candidates.max(idleness).map(entry -> entry.session);
    }

    private String secret() {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** The session of a cookie, unless it has ended. */
    synchronized Optional<ConsoleSession> find(String id) {
        Entry entry = entries.get(id);
        if (entry == null || isOver(entry)) {
            return Optional.empty();
        }
        entry.usedNanos = nanoTime.getAsLong();
        return Optional.of(entry.session);
    }

    private boolean isOver(Entry entry) {
        long now = nanoTime.getAsLong();
        return now - entry.usedNanos >= IDLE_MAX.toNanos() || now - entry.session.begunNanos() >= LIFETIME.toNanos();
    }

    void end(ConsoleSession session) {
        remove(entry -> entry.session.equals(session));
    }

    /** Closes the accounts of expired sessions. */
    void expire() {
        remove(this::isOver);
    }

    /** Ends the sessions whose certificate or token has been revoked. Blocks while servers are asked. */
    void endRevoked() {
        List<ConsoleSession> all;
        synchronized (this) {
            all = entries.values().stream().map(entry -> entry.session).toList();
        }
        all.stream().filter(session -> session.account().isRevoked()).forEach(this::end);
    }

    /** Accounts are closed without the lock, since that takes a call to a server. */
    private void remove(Predicate<Entry> which) {
        List<Entry> removed;
        synchronized (this) {
            removed = entries.values().stream().filter(which).toList();
            removed.forEach(entry -> entries.remove(entry.session.id()));
        }
        removed.forEach(entry -> entry.session.account().close());
    }

    @Override
    public void close() {
        remove(entry -> true);
    }
}
