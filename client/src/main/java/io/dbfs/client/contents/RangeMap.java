package io.dbfs.client.contents;

import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Sorted, non-overlapping extents of a file; a new one replaces what it overlaps. Not thread-safe. */
final class RangeMap {
    private final TreeMap<Long, Extent> pieces = new TreeMap<>();

    /** Adds an extent and cuts those it overlaps. */
    void put(long offset, long length, ExtentSource source) {
        cut(offset, offset + length);
        long start = offset;
        long end = offset + length;
        ExtentSource joined = source;
        Map.Entry<Long, Extent> before = pieces.lowerEntry(offset);
        if (before != null
                && before.getValue().end() == offset
                && source.continues(
                        before.getValue().source(), before.getValue().length())) {
            start = before.getKey();
            joined = before.getValue().source();
        }
        Extent after = pieces.get(end);
        if (after != null && after.source().continues(joined, end - start)) {
            pieces.remove(end);
            end = after.end();
        }
        pieces.put(start, new Extent(start, end - start, joined));
    }

    /** Removes everything in [from, to). */
    void cut(long from, long to) {
        if (from >= to) {
            return;
        }
        Map.Entry<Long, Extent> first = pieces.lowerEntry(from);
        if (first != null && first.getValue().end() > from) {
            Extent piece = first.getValue();
            pieces.put(piece.offset(), piece.clip(piece.offset(), from));
            if (piece.end() > to) {
                pieces.put(to, piece.clip(to, piece.end()));
                return;
            }
        }
        Map.Entry<Long, Extent> next = pieces.ceilingEntry(from);
        while (next != null && next.getKey() < to) {
            pieces.remove(next.getKey());
            if (next.getValue().end() > to) {
                pieces.put(to, next.getValue().clip(to, next.getValue().end()));
                return;
            }
            next = pieces.higherEntry(next.getKey());
        }
    }

    /** Visits the extents in [from, to) in order, clipped to that range; gaps are skipped. */
    void forEach(long from, long to, Consumer<Extent> visitor) {
        Map.Entry<Long, Extent> entry = pieces.floorEntry(from);
        if (entry == null || entry.getValue().end() <= from) {
            entry = pieces.higherEntry(from);
        }
        while (entry != null && entry.getKey() < to) {
            visitor.accept(entry.getValue().clip(from, to));
            entry = pieces.higherEntry(entry.getKey());
        }
    }

    /** The extent that covers all of [from, to), or null. */
    @Nullable
    Extent covering(long from, long to) {
        Map.Entry<Long, Extent> entry = pieces.floorEntry(from);
        return entry != null && entry.getValue().end() >= to ? entry.getValue() : null;
    }

    /** Whether there is data at a position (holes are not data), and a position up to which that stays so. */
    SeekPlan.Span spanAt(long position) {
        Map.Entry<Long, Extent> entry = pieces.floorEntry(position);
        if (entry != null && entry.getValue().end() > position) {
            Extent piece = entry.getValue();
            return new SeekPlan.Span(!(piece.source() instanceof ExtentSource.Hole), piece.end());
        }
        Long next = pieces.higherKey(position);
        return new SeekPlan.Span(/* data= */ false, next == null ? Long.MAX_VALUE : next);
    }

    /** All extents whose source satisfies {@code wanted}, in order. */
    List<Extent> select(Predicate<ExtentSource> wanted) {
        List<Extent> selected = new ArrayList<>();
        for (Extent piece : pieces.values()) {
            if (wanted.test(piece.source())) {
                selected.add(piece);
            }
        }
        return selected;
    }

    void removeIf(Predicate<ExtentSource> unwanted) {
        Iterator<Extent> iterator = pieces.values().iterator();
        while (iterator.hasNext()) {
            if (unwanted.test(iterator.next().source())) {
                iterator.remove();
            }
        }
    }

    boolean isEmpty() {
        return pieces.isEmpty();
    }

    int count() {
        return pieces.size();
    }

    /** End of the last extent; 0 when there is none. */
    long end() {
        return pieces.isEmpty() ? 0 : pieces.lastEntry().getValue().end();
    }

    void clear() {
        pieces.clear();
    }
}
