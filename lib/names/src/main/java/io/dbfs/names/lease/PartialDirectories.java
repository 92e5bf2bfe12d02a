package io.dbfs.names.lease;

import com.google.common.hash.BloomFilter;
import com.google.common.hash.Funnels;
import com.google.protobuf.ByteString;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.FetchEntriesReply;
import io.dbfs.proto.FetchEntriesRequest;
import io.dbfs.proto.Inode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The directories with partial leases, of which the mount has only the entries that it has used. Knows which other names do not exist, and
 * what to fetch next. Not thread-safe.
 */
final class PartialDirectories {
    /** The capacity of all filters together, which then take about 10 MiB. */
    private static final long FILTERED_NAMES_MAX = 8_000_000;

    private static final long FILTERED_NAMES_MIN = 1_000;

    /** Heap for a name in a set, beside its bytes. */
    private static final long NAME_BYTES = 80;

    private final Map<Long, Grant> grants = new HashMap<>();

    /** The filter of each directory, least recently granted first. Filters outlive their leases. */
    private final Map<Long, NameFilter> filters = new LinkedHashMap<>();

    private long bytes;

    /** The state of one grant of a lease. A reply is only valid for the grant under which it was requested. */
    static final class Grant {
        /** Names that were deleted here, or that the supernode did not have. */
        private final Set<ByteString> absent = new HashSet<>();

        /** The entries of the last fetch that have not been used. */
        private final Set<ByteString> unused = new HashSet<>();

        private int following = 1;

        /** Whether the filter has all names that existed at the time of the grant. */
        private boolean listed;
    }

    void granted(Inode directory) {
        grants.put(directory.getId(), new Grant());
        NameFilter filter = filters.remove(directory.getId());
        if (filter == null || !filter.suits(directory.getSize())) {
            if (directory.getSize() > FILTERED_NAMES_MAX) {
                return;
            }
            long capacity = Math.min(FILTERED_NAMES_MIN + 2 * directory.getSize(), FILTERED_NAMES_MAX);
            evictFilters(FILTERED_NAMES_MAX - capacity);
            filter = new NameFilter(capacity);
        }
        filters.put(directory.getId(), filter);
    }

    private void evictFilters(long namesMax) {
        long names = filters.values().stream().mapToLong(NameFilter::capacity).sum();
        for (Iterator<NameFilter> oldest = filters.values().iterator(); names > namesMax; oldest.remove()) {
            names -= oldest.next().capacity();
        }
    }

    /** The lease has ended, whether it was partial or not. */
    void returned(long directory) {
        Grant grant = grants.remove(directory);
        if (grant != null) {
            bytes -= grant.absent.stream().mapToLong(PartialDirectories::weight).sum();
        }
    }

    boolean isEmpty() {
        return grants.isEmpty();
    }

    /** Null if the directory has no partial lease. */
    @Nullable
    Grant grant(long directory) {
        return grants.get(directory);
    }

    /** Whether a name that is not among the mount's entries may exist at the supernode. */
    boolean mayExist(long directory, ByteString name) {
        Grant grant = grants.get(directory);
        if (grant == null || grant.absent.contains(name)) {
            return false;
        }
        NameFilter filter = filters.get(directory);
        return !grant.listed || filter == null || filter.mayContain(name);
    }

    void markAbsent(long directory, ByteString name) {
        Grant grant = grants.get(directory);
        if (grant != null && grant.absent.add(name)) {
            bytes += weight(name);
        }
    }

    void markUsed(long directory, ByteString name) {
        Grant grant = grants.get(directory);
        if (grant != null) {
            grant.unused.remove(name);
        }
    }

    /** The request for a name. It also extends the filter, and reads further ahead for as long as the entries are used. */
    FetchEntriesRequest.Builder request(Grant grant, long directory, ByteString name) {
        boolean wasUseful = 2 * grant.unused.size() <= grant.following;
        int following = wasUseful ? 2 * grant.following : grant.following / 2;
        FetchEntriesRequest.Builder request = FetchEntriesRequest.newBuilder()
                .setDirectory(directory)
                .setName(name)
                .setFollowing(Math.max(1, Math.min(following, LeasedRecords.FOLLOWING_MAX)));
        NameFilter filter = filters.get(directory);
        return grant.listed || filter == null ? request : request.setListAfter(filter.lastCookie());
    }

    /** Applies the reply to a {@link #request} of the current grant, apart from storing its entries. */
    void fetched(Grant grant, FetchEntriesRequest request, FetchEntriesReply reply) {
        NameFilter filter = filters.get(request.getDirectory());
        if (filter != null && request.hasListAfter()) {
            filter.add(reply.getListedList());
            grant.listed |= reply.getEnd();
        }
        if (reply.getNames().getEntriesCount() == 0) {
            markAbsent(request.getDirectory(), request.getName());
            return;
        }
        grant.following = request.getFollowing();
        grant.unused.clear();
        reply.getNames().getEntriesList().stream().skip(1).forEach(entry -> grant.unused.add(entry.getName()));
    }

    /** The approximate heap of the absent names. The filters have a limit of their own. */
    long bytes() {
        return bytes;
    }

    private static long weight(ByteString name) {
        return NAME_BYTES + name.size();
    }

    /**
     * A Bloom filter of the names that a directory has up to a cookie. A new name always gets a higher cookie than all earlier ones, so the
     * filter remains valid whatever other mounts do, and a later lease only has to add the newer names. Not thread-safe.
     */
    private static final class NameFilter {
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
}
