package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.files.BeginTransferRequest;
import io.dbfs.files.Destination;
import io.dbfs.files.ExistingTarget;
import io.dbfs.files.FileInfo;
import io.dbfs.files.Transfer;
import io.dbfs.files.UploadHeader;
import io.dbfs.names.state.QuotaTable;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.rpc.Overload;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import io.dbfs.supernode.TestQuotas;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Quotas as the clients of a gateway see them. */
@Tag("slow")
final class GatewayQuotasTest extends RestoreSystem {
    private static final int MIB = 1 << 20;

    private void limit(QuotaSubject subject, long bytes, long inodes) {
        Channel channel = supernodeChannel();
        SystemGroups groups = new SystemGroups(
                () -> List.of(supernode), address -> channel, RetryPolicy.of(Duration.ofSeconds(DEADLINE_SECONDS)));
        TestQuotas.set(groups.supernode(), subject, bytes, inodes);
    }

    private void limit(String directory, long bytes, long inodes) {
        limit(QuotaTable.directory(at(directory).inode().value()), bytes, inodes);
    }

    private void store(String path, int bytes) {
        upload(as(ALICE), destination(path).setMakeDirectories(true), random(bytes));
    }

    private static void assertOverQuota(Executable call) {
        StatusRuntimeException failure = assertThrows(StatusRuntimeException.class, call);
        assertEquals(Status.Code.RESOURCE_EXHAUSTED, failure.getStatus().getCode(), failure::toString);
        assertEquals("EDQUOT", Objects.requireNonNull(failure.getTrailers()).get(Failures.REASON));
        assertTrue(Overload.retryMillis(failure).isEmpty(), "clients must not repeat the call");
    }

    private Transfer begin(Destination.Builder destination) {
        return as(ALICE)
                .beginTransfer(BeginTransferRequest.newBuilder()
                        .setDestination(destination)
                        .build());
    }

    private FileInfo part(Transfer transfer, byte[] all, long from, int to) {
        UploadHeader header = UploadHeader.newBuilder()
                .setTransferId(transfer.getId())
                .setOffset(from)
                .setPartial(to < all.length)
                .build();
        return send(as(ALICE), header, Arrays.copyOfRange(all, (int) from, to));
    }

    @Test
    void aFullDirectoryRefusesAdditionsButAcceptsReplacements() {
        store("/q/a", 2 * MIB);
        store("/outside", 1);
        limit("/q", 2 * MIB, 1);
        assertOverQuota(() -> store("/q/b", 0));
        assertOverQuota(() -> as(ALICE).makeDirectory(directory("/q/d")));
        assertOverQuota(() -> update(as(ALICE), "/q/a", change -> change.setAppend(bytes("x"))));
        assertOverQuota(() -> update(as(ALICE), "/outside", change -> change.setRename(bytes("/q/b"))));
        assertOverQuota(() -> store("/q/a", 2 * MIB + 1));
        assertFalse(isStaging());
        assertArrayEquals(random(2 * MIB), read(ALICE, "/q/a"));

        store("/q/a", 2 * MIB);
        byte[] smaller = random(2 * MIB - 1);
        part(begin(destination("/q/a").setSize(smaller.length)), smaller, 0, smaller.length);
        assertArrayEquals(smaller, read(ALICE, "/q/a"));
        store("/q/a", 2 * MIB);
        assertFalse(isStaging());
    }

    @Test
    void anUploadStopsAtTheQuotaAndCanBeResumed() throws IOException {
        store("/q/a", MIB);
        limit("/q", 3 * MIB, 0);
        byte[] all = random(5 * MIB);
        assertOverQuota(() -> begin(destination("/q/b").setSize(all.length)));
        assertOverQuota(() -> store("/q/b", all.length));
        assertEquals(List.of("/q/a"), tree("/q"));
        assertFalse(isStaging());

        Transfer transfer = begin(destination("/q/b"));
        part(transfer, all, 0, MIB);
        assertOverQuota(() -> part(transfer, all, MIB, all.length));
        gateway = newGateway();
        long kept = as(ALICE).resumeTransfer(resume(transfer, true)).getCommittedBytes();
        assertTrue(kept >= MIB && kept <= 2 * MIB, "bytes kept: " + kept);
        limit("/q", 6 * MIB, 0);
        part(transfer, all, kept, all.length);
        assertArrayEquals(all, read(ALICE, "/q/b"));
    }

    @Test
    void aTransferThatFillsItsOwnersQuotaMovesToAnotherGateway() throws IOException {
        limit(QuotaTable.user(1000), 3 * MIB, 0);
        assertOverQuota(() -> begin(destination("/f").setSize(3 * MIB + 1)));
        byte[] all = random(3 * MIB);
        Transfer transfer = begin(destination("/f").setSize(all.length));
        part(transfer, all, 0, 2 * MIB);
        gateway = newGateway();
        assertEquals(2 * MIB, as(ALICE).resumeTransfer(resume(transfer, true)).getCommittedBytes());
        part(transfer, all, 2 * MIB, all.length);
        assertArrayEquals(all, read(ALICE, "/f"));
    }

    @Test
    void aRestoreNeedsRoomAndNeverDropsAQuota() {
        store("/top/q/tree/a", MIB);
        store("/top/q/tree/b", MIB);
        snapshot("s");
        limit("/top/q", 2 * MIB, 3);
        assertRefused(
                "EDQUOT",
                "/top/q/copy: the quota",
                () -> restore(ROOT, from("s", "/top/q/tree").setTarget(bytes("/top/q/copy"))));
        for (String path : List.of("/top/q", "/top")) {
            assertRefused("EBUSY", "cannot replace /top/q, because its quota", () -> replace(path));
        }
        replace("/top/q/tree/a");
        replace("/top/q/tree");
        assertArrayEquals(random(MIB), read(ALICE, "/top/q/tree/b"));
    }

    private void replace(String path) {
        restore(ROOT, from("s", path).setExisting(ExistingTarget.EXISTING_TARGET_REPLACE));
    }

    @Test
    void aRefusalNamesTheDirectoryWhoseQuotaIsFull() {
        store("/q/inner/a", 1);
        limit("/q/inner", 10 * MIB, 0);
        limit("/q", MIB, 2);
        for (Executable call : List.<Executable>of(
                () -> store("/q/inner/b", 2 * MIB), () -> as(ALICE).makeDirectory(directory("/q/inner/d")))) {
            String message = assertThrows(StatusRuntimeException.class, call).toString();
            assertTrue(message.contains("the quota of /q would be exceeded"), message);
        }
    }

    @Test
    void aReplacementByRootChargesTheOwnerOnlyItsGrowth() {
        store("/f", MIB);
        limit(QuotaTable.user(1000), MIB, 1);
        assertEquals(1000, upload(as("0:0"), destination("/f"), random(MIB)).getUid());
        assertOverQuota(() -> upload(as("0:0"), destination("/f"), random(2 * MIB)));
    }
}
