package io.dbfs.daemon.rehearsal;

import io.dbfs.common.TimeSource;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.HomeOffer;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.JournalState;
import io.dbfs.proto.KeepLeasesRequest;
import io.dbfs.proto.LeasedNames;
import io.dbfs.proto.LeasesGrpc;
import io.dbfs.proto.ReadDirectoryRequest;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The directory leases of a {@link SampleSystem}: each is granted, and none is recalled. */
final class SampleLeases {
    /** Above the ids of the sample files. */
    private static final long FIRST_INODE = 1L << 40;

    private static final long RENEWAL_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

    private SampleLeases() {}

    static LocalReplies addTo(LocalReplies replies) {
        return replies.on(LeasesGrpc.getOpenJournalMethod(), request -> reply(0).build())
                .on(
                        LeasesGrpc.getAcquireLeaseMethod(),
                        request -> reply(0).setNames(names(request.getInode())).build())
                .on(
                        LeasesGrpc.getShipJournalMethod(),
                        batch -> reply(batch.getAfter() + batch.getEntriesCount())
                                .build())
                .on(LeasesGrpc.getKeepLeasesMethod(), SampleLeases::keep);
    }

    private static JournalReply.Builder reply(long applied) {
        return JournalReply.newBuilder()
                .setJournal(JournalState.newBuilder()
                        .setId(1)
                        .setApplied(applied)
                        .setNextInode(FIRST_INODE)
                        .setEndInode(2 * FIRST_INODE))
                .setTimeNanos(TimeSource.SYSTEM.epochNanos())
                .addHomes(HomeOffer.newBuilder().setUsual(SampleSystem.CLUSTER));
    }

    private static LeasedNames names(long directory) {
        LeasedNames.Builder names = LeasedNames.newBuilder();
        names.addInodesBuilder().setInode(SampleSystem.inode(directory));
        ReadDirectoryRequest all = ReadDirectoryRequest.newBuilder()
                .setDirectory(directory)
                .setLimit(SampleSystem.FILES)
                .build();
        for (DirectoryEntry entry : SampleSystem.list(all).getEntriesList()) {
            names.addEntries(entry).addInodesBuilder().setInode(SampleSystem.inode(entry.getInodeId()));
        }
        return names.build();
    }

    /** The mount asks again as soon as it has the reply. */
    private static JournalReply keep(KeepLeasesRequest request) {
        if (request.getWaits()) {
            LockSupport.parkNanos(RENEWAL_NANOS);
        }
        return reply(0).build();
    }
}
