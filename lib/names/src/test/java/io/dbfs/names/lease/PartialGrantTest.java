package io.dbfs.names.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.LeaseCommands;
import io.dbfs.proto.AcquireLeaseRequest;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.LeaseCommand;
import io.dbfs.proto.OpenJournalRequest;
import org.junit.jupiter.api.Test;

/** Replicas of release 0.2 ignore the request for a partial lease, so all replicas must until the upgrade is finalized. */
final class PartialGrantTest {
    private static final long ROOT = InodeId.ROOT.value();

    @Test
    void aLargeDirectoryIsGrantedOnlyFromFeatureLevel2On() {
        ModelNames names = ModelNames.create();
        names.useLevel(FeatureLevel.LOCAL_DECISIONS);
        for (int file = 0; file < LeaseCommands.GRANTED_ENTRIES_MAX; file++) {
            assertTrue(
                    names.apply(ModelNames.creation(ROOT, "f" + file, false), 0).getCreated());
        }
        JournalReply opened = names.apply(LeaseCommand.newBuilder()
                .setOpen(OpenJournalRequest.newBuilder().setSession(names.openSession())));
        LeaseCommand.Builder grant = LeaseCommand.newBuilder()
                .setGrant(AcquireLeaseRequest.newBuilder()
                        .setJournal(opened.getJournal().getId())
                        .setInode(ROOT)
                        .setPartial(true));

        assertEquals(Errno.EBUSY.code(), names.apply(grant).getRefusal().getErrno());

        names.useLevel(FeatureLevel.RELEASE_0_3);
        assertEquals(1, names.apply(grant).getJournal().getLeases());
    }
}
