package io.dbfs.names.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.takeover.Intent;
import io.dbfs.names.state.LeaseTable;
import io.dbfs.proto.AcquireLeaseRequest;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.HomeOffer;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.JournalBatch;
import io.dbfs.proto.JournalEntry;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.LeaseCommand;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.OpenJournalRequest;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A batch is a client's input: whatever it has, no replica halts, and nothing outside of its leases changes. */
final class HostileJournalTest {
    private static final long ROOT = InodeId.ROOT.value();

    private final ModelNames names = ModelNames.create();
    private final long session = names.openSession();

    private LeaseHolder leaseRoot() {
        LeaseHolder holder = new LeaseHolder(
                names.apply(LeaseCommand.newBuilder()
                        .setOpen(OpenJournalRequest.newBuilder().setSession(session))),
                () -> 0,
                () -> 0);
        assertTrue(holder.request(ROOT));
        JournalReply granted = names.apply(LeaseCommand.newBuilder()
                .setGrant(AcquireLeaseRequest.newBuilder()
                        .setJournal(holder.journal().id())
                        .setInode(ROOT)));
        holder.granted(
                ROOT,
                granted.toBuilder()
                        .addHomes(HomeOffer.newBuilder().setUsual(1))
                        .setNames(LeasedRecords.read(names.reader(), ROOT))
                        .build(),
                0);
        return holder;
    }

    /** Ships the creation of a file, changed by the test, and returns the errno. */
    private int ship(Consumer<JournalBatch.Builder> change) {
        LeaseHolder holder = leaseRoot();
        assertTrue(holder.decide(
                        Intent.NONE,
                        NameOperation.newBuilder()
                                .setCreate(CreateOperation.newBuilder()
                                        .setParent(ROOT)
                                        .setName(ByteString.copyFromUtf8("f"))
                                        .setType(InodeType.REGULAR))
                                .build())
                .getCreated());
        JournalBatch.Builder batch = holder.journal().batch(1).message().toBuilder();
        change.accept(batch);
        return names.apply(LeaseCommand.newBuilder().setBatch(batch))
                .getRefusal()
                .getErrno();
    }

    @Test
    void aWrongEntryRevokesItsJournalAndChangesNothing() {
        List<Object> before = names.dump();
        List<Consumer<JournalBatch.Builder>> wrong = List.of(
                batch -> batch.setAfter(1),
                batch -> batch.setAfter(-1),
                batch -> batch.getEntriesBuilder(0).getDecidedBuilder().addAbandonedHomes(1),
                batch -> batch.getEntriesBuilder(0).getDecidedBuilder().addAbandonedHomes(2),
                batch -> batch.getEntriesBuilder(0).clear(),
                batch -> batch.addEntries(0, JournalEntry.newBuilder().setReturned(ROOT)),
                batch -> batch.getEntriesBuilder(0).getDecidedBuilder().setDigest(1),
                batch -> batch.getEntriesBuilder(0)
                        .getDecidedBuilder()
                        .getHomeBuilder()
                        .setMirrored(2),
                batch -> batch.getEntriesBuilder(0)
                        .getDecidedBuilder()
                        .getHomeBuilder()
                        .setMirrored(-1));
        for (Consumer<JournalBatch.Builder> change : wrong) {
            assertEquals(Errno.ESTALE.code(), ship(change));
            assertEquals(before, names.dump());
            assertTrue(names.reader().leases().journals().stream().allMatch(LeaseTable::isRevoked));
            assertEquals(0, names.reader().namespace().getJournals());
        }
    }

    @Test
    void aMountCannotMoveTimeFarAhead() {
        assertEquals(
                0, ship(batch -> batch.getEntriesBuilder(0).getDecidedBuilder().setTimeNanos(Long.MAX_VALUE)));
        assertTrue(names.reader().directory(InodeId.ROOT).getCtimeNanos() < TimeUnit.HOURS.toNanos(1));
    }

    @Test
    void aRestoredStateHasNoJournalsWhoseRevocationWouldDeleteNewerContents() {
        assertTrue(leaseRoot().covers(ROOT));
        names.restored();
        assertEquals(List.of(), names.reader().leases().journals());
        assertEquals(LeaseTable.NOBODY, names.reader().leases().holder(ROOT));
    }

    @Test
    void barriersDoNotGrowAJournalThatIsFull() {
        LeaseHolder holder = leaseRoot();
        JournalReply.Builder reply = JournalReply.newBuilder();
        for (long barrier = -1; barrier > -10_000; barrier--) {
            reply.addRecalled(barrier);
        }
        holder.renewed(reply.build(), 0);
        assertTrue(holder.journal().length() < reply.getRecalledCount());
    }
}
