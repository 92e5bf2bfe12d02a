package io.dbfs.names.lease;

import com.google.common.hash.BloomFilter;
import com.google.common.hash.Funnels;
import com.google.protobuf.ByteString;
import io.dbfs.proto.DirectoryEntry;
import java.util.List;

/**
 * A Bloom filter of the names that a directory has up to a cookie. A new name always gets a higher cookie than all earlier ones, so the
 * filter remains valid whatever other mounts do, and a later lease only has to add the newer names. Not thread-safe.
 */
final class NameFilter {
    /** Takes 1.2 bytes for each name. */
    private static final double FALSE_POSITIVES = 0.01;

    private final BloomFilter<byte[]> names;
    private final long capacity;
    private long count;
    private long lastCookie;

    NameFilter(long capacity) {
        this.capacity = capacity;
        names = BloomFilter.create(Funnels.byteArrayFunnel(), capacity, FALSE_POSITIVES);
    }

    long capacity() {
        return capacity;
    }

    /** Whether the filter still suits a directory of this size. It never forgets deleted names. */
    boolean suits(long entries) {
        return Math.max(count, entries) <= capacity;
    }

    long lastCookie() {
        return lastCookie;
    }

    /** Adds a page of entries that starts at or before {@link #lastCookie}. */
    void add(List<DirectoryEntry> page) {
        for (DirectoryEntry entry : page) {
            if (entry.getCookie() > lastCookie) {
                names.put(entry.getName().toByteArray());
                lastCookie = entry.getCookie();
                count++;
            }
        }
    }

    boolean mayContain(ByteString name) {
        return names.mightContain(name.toByteArray());
    }
}
