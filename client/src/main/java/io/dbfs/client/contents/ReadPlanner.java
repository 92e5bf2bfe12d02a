package io.dbfs.client.contents;

import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Plans a read: copies data in memory to the target, and lists what must be fetched. Does not move the target's position. The
 * caller holds the file's lock.
 */
final class ReadPlanner {
    private final RangeMap overlay;
    private final ExtentCache extents;
    private final ContentsAttributes attributes;
    private final long offset;
    private final ByteBuffer target;
    private final List<ReadPlan.Part> parts = new ArrayList<>(2);
    private long position;
    private boolean missing;
    private long missingFrom;

    ReadPlanner(RangeMap overlay, ExtentCache extents, ContentsAttributes attributes, long offset, ByteBuffer target) {
        this.overlay = overlay;
        this.extents = extents;
        this.attributes = attributes;
        this.offset = offset;
        this.target = target;
    }

    ReadPlan plan(int length) {
        long end = offset + length;
        if (overlay.isEmpty()) {
            committed(offset, end);
        } else {
            position = offset;
            overlay.forEach(offset, end, this::logged);
            committed(position, end);
        }
        return missing ? ReadPlan.missing(missingFrom) : ReadPlan.of(length, parts);
    }

    private void logged(Extent piece) {
        committed(position, piece.offset());
        position = piece.end();
        Buffered source = (Buffered) piece.source();
        if (!source.buffer().isReleased()) {
            source.buffer().copyOut(source.from(), slice(piece));
            return;
        }
        var stored = source.buffer().delivery.stored();
        if (stored != null) {
            fetch(piece, new ExtentSource.Stored(stored, source.buffer().length(), source.from()));
        }
    }

    /** Reads committed data of [from, to); zeros beyond the committed size. */
    private void committed(long from, long to) {
        if (from >= to || missing) {
            return;
        }
        long committedEnd = Math.min(to, attributes.sizeBytes());
        if (from < committedEnd) {
            if (!extents.isCached(attributes.version(), from, committedEnd)) {
                missing = true;
                missingFrom = extents.cachedTo(attributes.version(), from);
                return;
            }
            position = from;
            extents.forEach(from, committedEnd, this::stored);
            zeros(position, committedEnd);
        }
        zeros(Math.max(from, committedEnd), to);
        position = to;
    }

    private void stored(Extent piece) {
        zeros(position, piece.offset());
        position = piece.end();
        ExtentSource source = piece.source();
        switch (source) {
            case ExtentSource.Stored stored -> fetch(piece, stored);
            case ExtentSource.Inline inline -> {
                int at = target.position() + (int) (piece.offset() - offset);
                target.put(at, inline.bytes(), inline.from(), (int) piece.length());
            }
            case ExtentSource.Lost _ -> throw ReadPlan.lost();
            default -> zeros(piece.offset(), piece.end());
        }
    }

    private void fetch(Extent piece, ExtentSource.Stored source) {
        parts.add(new ReadPlan.Part(source, (int) (piece.offset() - offset), (int) piece.length(), piece.offset()));
    }

    private ByteBuffer slice(Extent piece) {
        return target.slice(target.position() + (int) (piece.offset() - offset), (int) piece.length());
    }

    private void zeros(long from, long to) {
        if (from < to) {
            Zeros.fill(target.slice(target.position() + (int) (from - offset), (int) (to - from)));
        }
    }
}
