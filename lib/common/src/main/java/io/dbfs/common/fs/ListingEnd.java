package io.dbfs.common.fs;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The highest cookie that a listing returns. It is set when the first page is read. Later entries have higher cookies, so the
 * listing ends however the directory changes. Thread-safe.
 */
public final class ListingEnd {
    private final AtomicLong cookie = new AtomicLong();

    /** Returns an end that includes all entries, even those that are added during the listing. */
    public static ListingEnd unlimited() {
        ListingEnd end = new ListingEnd();
        end.setIfUnknown(Long.MAX_VALUE);
        return end;
    }

    /** Sets the end unless it is known already. The value 0 leaves it unknown. */
    public void setIfUnknown(long lastCookie) {
        cookie.compareAndSet(0, lastCookie);
    }

    /** Returns the highest cookie, or 0 if it is not known. */
    public long cookie() {
        return cookie.get();
    }

    /** Returns whether the entry with this cookie was added after the listing began. */
    public boolean excludes(long entry) {
        long last = cookie.get();
        return last != 0 && entry > last;
    }
}
