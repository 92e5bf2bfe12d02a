package io.dbfs.machine.history;

import io.dbfs.machine.StateReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads a state as it was at an epoch. Scans are limited to one table. */
record HistoryReader(StateReader live, long epoch, Predicate<byte[]> versioned) implements StateReader {
    /** Saved keys that a scan loads at a time. It starts small because most scans end early. */
    private static final int PAGE_KEYS_FIRST = 16;

    private static final int PAGE_KEYS_MAX = 1024;

    @Override
    public Optional<byte[]> get(byte[] key) {
        return versioned.test(key) ? valueAt(live, key, epoch) : live.get(key);
    }

    static Optional<byte[]> valueAt(StateReader state, byte[] key, long epoch) {
        List<byte[]> first = new ArrayList<>(1);
        PastRecords.ofKey(state, key, epoch, (found, saved) -> !first.add(saved));
        return first.isEmpty() ? state.get(key) : PastRecords.decode(first.get(0));
    }

    @Override
    public void scan(byte[] prefix, byte[] from, Visitor visitor) {
        if (prefix.length == 0) {
            throw new IllegalArgumentException("a scan of a snapshot spans several tables");
        }
        if (!versioned.test(prefix)) {
            live.scan(prefix, from, visitor);
            return;
        }
        byte[] start = from;
        for (int limit = PAGE_KEYS_FIRST; ; limit = Math.min(2 * limit, PAGE_KEYS_MAX)) {
            Deque<Saved> page = saved(prefix, start, limit);
            Optional<byte[]> last = page.size() < limit ? Optional.empty() : Optional.of(page.getLast().key);
            Merge merge = new Merge(page, last, visitor);
            live.scan(prefix, start, merge);
            if (!merge.finish() || last.isEmpty()) {
                return;
            }
            start = PastRecords.successor(last.get());
        }
    }

    /** Returns the first keys that have changed since the epoch, with their values at that time. */
    private Deque<Saved> saved(byte[] prefix, byte[] from, int limit) {
        Deque<Saved> page = new ArrayDeque<>();
        live.scan(PastRecords.prefix(prefix), PastRecords.prefix(from), (record, saved) -> {
            if (PastRecords.epochOf(record) >= epoch) {
                byte[] key = PastRecords.keyOf(record);
                boolean isNew = page.isEmpty()
                        ? Arrays.compareUnsigned(key, from) >= 0
                        : !Arrays.equals(key, page.getLast().key);
                if (isNew) {
                    page.add(new Saved(key, PastRecords.decode(saved)));
                }
            }
            return page.size() < limit;
        });
        return page;
    }

    private static final class Saved {
        final byte[] key;
        final Optional<byte[]> value;

        Saved(byte[] key, Optional<byte[]> value) {
            this.key = key;
            this.value = value;
        }
    }

    /** Lays a page of saved values over a scan of the live state. */
    private static final class Merge implements Visitor {
        private final Deque<Saved> page;
        private final Optional<byte[]> last;
        private final Visitor visitor;
        private boolean wantsMore = true;

        /** @param last the end of the page, if another one follows */
        Merge(Deque<Saved> page, Optional<byte[]> last, Visitor visitor) {
            this.page = page;
            this.last = last;
            this.visitor = visitor;
        }

        @Override
        public boolean visit(byte[] key, byte[] value) {
            if (last.isPresent() && Arrays.compareUnsigned(key, last.get()) > 0) {
                return false;
            }
            boolean replaced = false;
            while (wantsMore && !page.isEmpty() && Arrays.compareUnsigned(page.getFirst().key, key) <= 0) {
                replaced = Arrays.equals(page.getFirst().key, key);
                passSaved();
            }
            wantsMore = wantsMore && (replaced || visitor.visit(key, value));
            return wantsMore;
        }

        /** Passes on the rest of the page, and returns whether the visitor wants more. */
        boolean finish() {
            while (wantsMore && !page.isEmpty()) {
                passSaved();
            }
            return wantsMore;
        }

        private void passSaved() {
            Saved saved = page.removeFirst();
            wantsMore = saved.value.isEmpty() || visitor.visit(saved.key, saved.value.get());
        }
    }
}
