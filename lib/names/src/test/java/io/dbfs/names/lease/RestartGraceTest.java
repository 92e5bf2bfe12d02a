package io.dbfs.names.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.dbfs.common.InodeId;
import io.dbfs.proto.AcquireLeaseRequest;
import io.dbfs.proto.LeaseCommand;
import io.dbfs.proto.OpenJournalRequest;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How long the supernode waits for the silent holder of a lease that another mount needs. */
final class RestartGraceTest {
    private static final long ROOT = InodeId.ROOT.value();

    private final AtomicLong nanos = new AtomicLong();

    @ParameterizedTest
    @CsvSource({"true, true, 11", "true, false, 4", "false, true, 4"})
    void onlyAMountWithAKeeperOnALiveHostGetsTimeToRestart(boolean hasKeeper, boolean closed, int revokedInSecond) {
        ModelNames names = ModelNames.create();
        long session = names.openSession();
        long journal = names.apply(LeaseCommand.newBuilder()
                        .setOpen(OpenJournalRequest.newBuilder().setSession(session)))
                .getJournal()
                .getId();
        names.apply(LeaseCommand.newBuilder()
                .setGrant(AcquireLeaseRequest.newBuilder().setJournal(journal).setInode(ROOT)));
        LeaseRecalls recalls = new LeaseRecalls(nanos::get);
        if (hasKeeper) {
            recalls.restartable(journal);
        }
        if (closed) {
            recalls.disconnected(session);
        }
        assertFalse(recalls.recall(names.reader().leases(), List.of(ROOT)).isDone());

        int second = 0;
        while (second < 60 && recalls.expired(names.reader()).isEmpty()) {
            nanos.set(TimeUnit.SECONDS.toNanos(++second));
        }

        assertEquals(revokedInSecond, second);
    }
}
