package io.dbfs.cluster.node;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.proto.ContentsRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts a replica's database after packing has removed much data from it. The database compacts by write volume, and
 * packing writes little, so the removed bytes would stay on disk and in Raft snapshots. Blocks; used by one thread.
 */
final class StateShrinker {
    private static final Logger LOG = LoggerFactory.getLogger(StateShrinker.class);
    private static final long PACKED_BYTES_MIN = 1 << 20;

    /** More than the other records of a file take, so a compaction frees more than it writes. */
    private static final long PACKED_BYTES_PER_FILE = 256;

    /** A smaller state is left alone, so that a restart does not cause a compaction. */
    private static final long EXPECTED_BYTES_PER_RECORD = 512;

    /** A pass of packing is over when it has made no progress for this many calls. */
    private static final int QUIET_TICKS = 5;

    private final ContentsGroup group;
    private long compactedAt;
    private long seen;
    private int quietTicks;

    StateShrinker(ContentsGroup group) {
        this.group = group;
    }

    /** Called about once a second. */
    void tick() {
        ContentsRecord cluster;
        try {
            cluster = group.readNow(ContentsView::cluster);
        } catch (NotLeaderException closed) {
            LOG.trace("the replica is being opened again", closed);
            return;
        }
        long packed = cluster.getPackedBytes();
        quietTicks = packed == seen ? Math.min(QUIET_TICKS, quietTicks + 1) : 0;
        seen = packed;
        long worthwhile = Math.max(PACKED_BYTES_MIN, cluster.getFiles() * PACKED_BYTES_PER_FILE);
        if (quietTicks == QUIET_TICKS && packed - compactedAt >= worthwhile) {
            compactedAt = packed;
            group.group().compactState((cluster.getFiles() + cluster.getChunks()) * EXPECTED_BYTES_PER_RECORD);
        }
    }
}
