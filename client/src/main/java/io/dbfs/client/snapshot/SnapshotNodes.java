package io.dbfs.client.snapshot;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.takeover.SnapshotViewRecords;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Gives the inodes in snapshots numbers of their own. With the live numbers, {@code cp} would take a file and its earlier version for
 * the same file. The numbers also depend on the directory through which the snapshot was entered, because the kernel allows only one
 * parent for a directory.
 *
 * <p>A number consists of a marker, the number of a {@link View}, and the low bits of the live number. Memory therefore does not grow
 * with the number of files, and hard links keep one number however long a copy takes. The least recently used views are forgotten,
 * after which their numbers fail with ESTALE and the kernel looks their paths up again. Thread-safe.
 */
final class SnapshotNodes implements SnapshotNumbering {
    static final int VIEWS_MAX = 32_768;

    private static final int VIEW_BITS = 26;
    private static final int INODE_BITS = Long.numberOfTrailingZeros(InodeId.FIRST_IN_SNAPSHOTS) - VIEW_BITS;

    /** The kernel still uses such numbers after this daemon has taken over a mount of that release. */
    private static final int INODE_BITS_OF_RELEASE_0_3 = 36;

    /**
     * A snapshot as entered through one directory and name.
     *
     * @param epoch 0 for the directory that lists the snapshots
     * @param entered the live directory whose snapshots these are
     * @param name the name that was looked up, which may be a time
     */
    record View(long epoch, InodeId entered, String name) {
        static View listing(InodeId directory) {
            return new View(0, directory, "");
        }
    }

    /** An inode in a snapshot, or the list of a directory's snapshots. */
    record Node(View view, InodeId inode) {
        long epoch() {
            return view.epoch();
        }

        boolean isListing() {
            return view.epoch() == 0;
        }

        Node sibling(InodeId other) {
            return new Node(view, other);
        }
    }

    /** The inodes of a view whose live numbers have the same high bits. */
    private record Range(View view, long highBits, int lowBits) {}

    @GuardedBy("this")
    private final Map<Range, Long> numbers = new HashMap<>();

    @GuardedBy("this")
    private final LinkedHashMap<Long, Range> ranges = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);

    @GuardedBy("this")
    private long last;

    private final SnapshotViewRecords records;

    @GuardedBy("this")
    private final Map<Range, KeptRecord> kept = new HashMap<>();

    /** @param first differs between processes, so that an NFS client's handle from an earlier one is unlikely to be valid */
    SnapshotNodes(long first, KeptStore store) {
        last = first;
        records = new SnapshotViewRecords(store);
        records.claim(this::restore);
    }

    private synchronized void restore(SnapshotViewRecords.Numbered inherited, KeptRecord record) {
        Range range = new Range(
                new View(inherited.epoch(), inherited.entered(), inherited.name()),
                inherited.highBits(),
                inherited.lowBits() == 0 ? INODE_BITS_OF_RELEASE_0_3 : inherited.lowBits());
        numbers.put(range, inherited.number());
        ranges.put(inherited.number(), range);
        kept.put(range, record);
    }

    @Override
    public boolean contains(InodeId id) {
        return id.value() >= InodeId.FIRST_IN_SNAPSHOTS;
    }

    @Override
    public InodeId above(InodeId entered) {
        return id(new Node(View.listing(entered), entered));
    }

    @Override
    public synchronized InodeId id(Node node) {
        Range range = new Range(node.view(), node.inode().value() >>> INODE_BITS, INODE_BITS);
        Long number = numbers.get(range);
        if (number == null) {
            do {
                number = low(++last, VIEW_BITS);
            } while (ranges.containsKey(number));
            numbers.put(range, number);
            View view = node.view();
            kept.put(
                    range,
                    records.add(new SnapshotViewRecords.Numbered(
                            number, view.epoch(), view.entered(), view.name(), range.highBits(), INODE_BITS)));
        }
        ranges.put(number, range);
        if (ranges.size() > VIEWS_MAX) {
            Iterator<Range> oldest = ranges.values().iterator();
            Range forgotten = oldest.next();
            numbers.remove(forgotten);
            Objects.requireNonNull(kept.remove(forgotten)).release();
            oldest.remove();
        }
        return new InodeId(InodeId.FIRST_IN_SNAPSHOTS
                | (number << INODE_BITS)
                | low(node.inode().value(), INODE_BITS));
    }

    @Override
    public synchronized Node node(InodeId id) {
        int lowBits = Long.numberOfTrailingZeros(Long.highestOneBit(id.value())) - VIEW_BITS;
        Range range = ranges.get(low(id.value() >>> lowBits, VIEW_BITS));
        if (range == null || range.lowBits() != lowBits) {
            throw new FsException(Errno.ESTALE, "the path into the snapshot has not been used for too long");
        }
        return new Node(range.view(), InodeId.of((range.highBits() << lowBits) | low(id.value(), lowBits)));
    }

    private static long low(long value, int bits) {
        return value & ((1L << bits) - 1);
    }
}
