package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.files.BeginTransferRequest;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.ListTransfersReply;
import io.dbfs.files.ListTransfersRequest;
import io.dbfs.files.SearchRequest;
import io.dbfs.files.Transfer;
import io.dbfs.files.WatchReply;
import io.dbfs.files.WatchRequest;
import io.dbfs.services.client.FilesClient;
import io.dbfs.testing.Await;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/** The calls of a gateway whose size a user decides draw on that user's memory budget. */
@Timeout(120)
final class GatewayBudgetTest extends GatewaySystem {
    private static final int DEPTH_MAX = 4096;
    private static final int GREEDY_UID = 3000;
    private static final String GREEDY = GREEDY_UID + ":300";

    private final HeapBudget budget = HeapBudget.ofProcess();

    @Test
    void aUserWithoutMemoryIsRefusedWhileOthersContinue() {
        as(GREEDY).makeDirectory(directory("/greedy"));
        as(ALICE).makeDirectory(directory("/alice"));
        begin(as(GREEDY), "/upload");
        List<HeapBudget.Reservation> held = exceedShare();
        try {
            assertRefused(() -> delete(GREEDY, "/greedy", true));
            assertRefused(() -> as(GREEDY).search(SearchRequest.getDefaultInstance()));
            assertRefused(() -> as(GREEDY).listTransfers(ListTransfersRequest.getDefaultInstance()));
            assertRefused(() -> watch(GREEDY).next());
            assertEquals(1, delete(ALICE, "/alice", true));
        } finally {
            held.forEach(HeapBudget.Reservation::close);
        }

        assertEquals(1, delete(GREEDY, "/greedy", true));
    }

    @Test
    void aWatchReturnsTheMemoryOfDeliveredChanges() {
        as(ALICE).makeDirectory(directory("/d"));
        long before = budget.reservedBytes();

        Iterator<WatchReply> replies = watch(ALICE);
        int changes = 0;
        while (changes == 0) {
            changes = replies.next().getChangesCount();
        }

        Await.until("the memory is returned", () -> budget.reservedBytes() <= before);
    }

    @Test
    void transfersAreListedInPages() {
        FilesGrpc.FilesBlockingStub alice = as(ALICE);
        TreeSet<String> ids = new TreeSet<>();
        for (int i = 0; i <= TransferPage.TRANSFERS_MAX; i++) {
            ids.add(begin(alice, "/f" + i).getId());
        }

        ListTransfersReply first = alice.listTransfers(
                ListTransfersRequest.newBuilder().setAfter("").build());
        assertEquals(TransferPage.TRANSFERS_MAX, first.getTransfersCount());
        assertTrue(first.getMore());
        assertEquals(
                ids.size(),
                alice.listTransfers(ListTransfersRequest.getDefaultInstance()).getTransfersCount());
        try (FilesClient client =
                new FilesClient(List.of("127.0.0.1:" + gateway.port()), ALICE, Duration.ofSeconds(DEADLINE_SECONDS))) {
            assertEquals(
                    List.copyOf(ids),
                    client.transfers().stream().map(Transfer::getId).toList());
        }
    }

    @Test
    @Tag("slow")
    @Timeout(600)
    void aTreeIsTraversedUpToTheLimitOfItsDepth() {
        try (GatewayServices other =
                new GatewayServices(GatewayConfig.of("127.0.0.1:0", List.of(supernode), "localhost"))) {
            InodeId parent = InodeId.ROOT;
            for (int level = 0; level <= DEPTH_MAX + 1; level++) {
                parent = other.backend()
                        .fileSystem()
                        .makeDirectory(Caller.ROOT, parent, Name.of("d"), 0755)
                        .attributes()
                        .inode();
            }
        }

        assertFails(Status.Code.INVALID_ARGUMENT, "ENAMETOOLONG", () -> delete("0:0", "/d", true));
        assertEquals(DEPTH_MAX + 1, delete("0:0", "/d/d", true));
    }

    /** Takes 3/4 of the budget. Another user then takes so much of the rest that this is more than a share. */
    private List<HeapBudget.Reservation> exceedShare() {
        List<HeapBudget.Reservation> held = new ArrayList<>();
        HeapBudget.Use part = new HeapBudget.Use("part", (int) (budget.reservedBytesMax() / 100), Errno.EAGAIN);
        for (int percent = 0; percent < 92; percent++) {
            held.add(budget.account(percent < 75 ? GREEDY_UID : GREEDY_UID + 1).reserve(part));
        }
        return held;
    }

    private Iterator<WatchReply> watch(String user) {
        return as(user).watch(WatchRequest.newBuilder()
                .setPath(bytes("/"))
                .setSinceNanos(0)
                .build());
    }

    private static Transfer begin(FilesGrpc.FilesBlockingStub user, String path) {
        return user.beginTransfer(BeginTransferRequest.newBuilder()
                .setDestination(destination(path))
                .build());
    }

    private static void assertRefused(Executable call) {
        assertFails(Status.Code.RESOURCE_EXHAUSTED, "EAGAIN", call);
    }
}
