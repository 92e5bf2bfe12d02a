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
    /** Keys whose records a scan examines at a time. It starts small because most scans end early. */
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
            Page page = new Page(start, epoch, limit);
            page.load(live, prefix);
            Optional<byte[]> last = page.last;
            Merge merge = new Merge(page.saved, last, visitor);
            live.scan(prefix, start, merge);
            if (!merge.finish() || last.isEmpty()) {
                return;
            }
            start = PastRecords.successor(last.get());
        }
    }

    /** The values at an epoch of those among the next keys with records that have changed since. Its cost is bounded by its limit. */
    private static final class Page implements Visitor {
        /** More records of one key than this are skipped with a seek. */
        private static final int STEPS_MAX = 8;

        final Deque<Saved> saved = new ArrayDeque<>();

        /** The end of the page, if another one follows. */
        Optional<byte[]> last = Optional.empty();

        private final byte[] from;
        private final long epoch;
        private int keysLeft;
        private byte[] current = {};
        private boolean currentDone;
        private int steps;
        private Optional<byte[]> seek;

        Page(byte[] from, long epoch, int limit) {
            this.from = from;
            this.epoch = epoch;
            keysLeft = limit;
            seek = Optional.of(PastRecords.prefix(from));
        }

        void load(StateReader live, byte[] prefix) {
            while (seek.isPresent()) {
                byte[] position = seek.get();
                seek = Optional.empty();
                steps = 0;
                live.scan(PastRecords.prefix(prefix), position, this);
            }
        }

        @Override
        public boolean visit(byte[] record, byte[] value) {
            byte[] key = PastRecords.keyOf(record);
            if (!Arrays.equals(key, current)) {
                if (keysLeft == 0) {
                    last = Optional.of(current);
                    return false;
                }
                current = key;
                steps = 0;
                currentDone = Arrays.compareUnsigned(key, from) < 0;
                keysLeft -= currentDone ? 0 : 1;
            }
            if (!currentDone && PastRecords.epochOf(record) >= epoch) {
                saved.add(new Saved(key, PastRecords.decode(value)));
                currentDone = true;
            }
            if (++steps > STEPS_MAX) {
                seek = Optional.of(PastRecords.key(key, currentDone ? Long.MAX_VALUE : epoch));
            }
            return seek.isEmpty();
        }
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
