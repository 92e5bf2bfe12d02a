package io.dbfs.console;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Shares one read of a page among all its viewers. Each account still makes a read with its own credentials every few
 * seconds, so a revoked or expired account soon loses access. Thread-safe.
 */
final class SharedPages {
    static final Duration OWN_READ_INTERVAL = Duration.ofSeconds(30);
    /** Each distinct query has an entry. The least recently used one is evicted. */
    private static final int PAGES_MAX = 64;

    private final LongSupplier nanoTime;
    private final Map<PageQuery, SharedPage> pages = new LinkedHashMap<>(PAGES_MAX, 0.75F, true);
    /** The time of each account's last read with its own credentials. */
    private final Map<ConsoleAccount, Long> ownReads = new WeakHashMap<>();

    /** A cached page. Its lock is held during a read, so other viewers wait for the result. */
    private static final class SharedPage {
        private @Nullable String text;
        /** The failure of the last read, if no server responded. */
        private @Nullable ConsoleRefusal failure;

        private long readNanos;
    }

    /** @param nanoTime a monotonic clock */
    SharedPages(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** The page's data, at most as old as its interval. */
    String read(ConsoleAccount account, PageQuery query) {
        if (!query.page().isShared()) {
            return account.read(query);
        }
        SharedPage page = page(query);
        synchronized (page) {
            long now = nanoTime.getAsLong();
            boolean isFresh = now - page.readNanos < query.page().interval().toNanos()
                    && hasRead(account, now)
                    && !account.isRevoked();
            String text = page.text;
            if (isFresh && text != null) {
                return text;
            }
            // The failure is shared, because otherwise each waiting viewer would time out in turn.
            if (isFresh && page.failure != null) {
                throw page.failure;
            }
            return renew(page, account, query);
        }
    }

    private String renew(SharedPage page, ConsoleAccount account, PageQuery query) {
        page.text = null;
        page.failure = null;
        try {
            String text = account.read(query);
            page.text = text;
            noteRead(account);
            return text;
        } catch (ConsoleRefusal refusal) {
            if (refusal.status() == WebReply.UNAVAILABLE) {
                page.failure = refusal;
            }
            throw refusal;
        } finally {
            page.readNanos = nanoTime.getAsLong();
        }
    }

    private synchronized SharedPage page(PageQuery query) {
        SharedPage page = pages.computeIfAbsent(query, unknown -> new SharedPage());
        if (pages.size() > PAGES_MAX) {
            pages.remove(pages.keySet().iterator().next());
        }
        return page;
    }

    private synchronized boolean hasRead(ConsoleAccount account, long now) {
        Long last = ownReads.get(account);
        return last != null && now - last < OWN_READ_INTERVAL.toNanos();
    }

    private synchronized void noteRead(ConsoleAccount account) {
        ownReads.put(account, nanoTime.getAsLong());
    }

    /** Empties the cache after a change, or when no viewers remain. */
    synchronized void clear() {
        pages.clear();
    }
}
