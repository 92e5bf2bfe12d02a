package io.dbfs.console;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a page once for all who follow it. Everybody still reads something with the own rights every few seconds: whose rights have ended
 * sees nothing more after that. Thread-safe.
 */
final class SharedPages {
    static final Duration OWN_READ_INTERVAL = Duration.ofSeconds(30);
    /** Queries differ by what they are about; the one that was not asked for longest is dropped. */
    private static final int PAGES_MAX = 64;

    private final LongSupplier nanoTime;
    private final Map<PageQuery, SharedPage> pages = new LinkedHashMap<>(PAGES_MAX, 0.75F, true);
    /** When somebody has last read something with the own rights. */
    private final Map<ConsoleAccount, Long> ownReads = new WeakHashMap<>();

    /** The lock of each is held during a read, for which the others wait. */
    private static final class SharedPage {
        private @Nullable String text;
        /** That no server has answered. */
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
            // Those who have waited for it would wait as long again, one after the other.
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

    /** Everything is read anew: something was changed, or nobody looks any more. */
    synchronized void clear() {
        pages.clear();
    }
}
