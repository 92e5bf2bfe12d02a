package io.dbfs.supernode;

import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.common.config.BackgroundTimer;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.StateView;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.names.state.LeaseTable;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.AcquireLeaseRequest;
import io.dbfs.proto.CloseSessionReply;
import io.dbfs.proto.CloseSessionRequest;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.JournalState;
import io.dbfs.proto.LeasesGrpc;
import io.dbfs.proto.OpenJournalRequest;
import io.dbfs.proto.SessionsGrpc;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The journal of a mount that does not return, which keeps the contents of its unnamed files from being deleted. */
final class AbandonedJournalTest {
    private final MemoryKvStore store = new MemoryKvStore();
    private SupernodeServer server;
    private SupernodeClient client;

    @BeforeEach
    void start() throws IOException {
        server = MemorySupernode.start(
                new LocalGroup(new SupernodeMachine(), store, InstantSource.system()),
                "127.0.0.1:0",
                TransportSecurity.off(),
                Optional.empty());
        client = new SupernodeClient(List.of(server.address()));
    }

    @AfterEach
    void stop() {
        System.clearProperty(BackgroundTimer.REVOKED_JOURNAL.property());
        client.close();
        server.close();
    }

    @Test
    void itIsDiscardedAlthoughNothingElseIsCommitted() {
        long session = client.openSession();
        JournalReply opened = client.ask(
                channel -> LeasesGrpc.newBlockingStub(channel)
                        .openJournal(OpenJournalRequest.newBuilder()
                                .setSession(session)
                                .build()),
                JournalReply::getRefusal);
        Refusals.check(opened.getRefusal());
        Await.until("the root is leased", () -> !leaseRoot(opened.getJournal()).hasRefusal());

        CloseSessionRequest close =
                CloseSessionRequest.newBuilder().setSession(session).build();
        Refusals.check(client.ask(
                        channel -> SessionsGrpc.newBlockingStub(channel).closeSession(close),
                        CloseSessionReply::getRefusal)
                .getRefusal());

        Await.until("the journal is revoked", () -> journals().stream().anyMatch(LeaseTable::isRevoked));
        System.setProperty(BackgroundTimer.REVOKED_JOURNAL.property(), "2");
        Await.until("the journal is discarded", () -> journals().isEmpty());
    }

    private JournalReply leaseRoot(JournalState journal) {
        AcquireLeaseRequest request = AcquireLeaseRequest.newBuilder()
                .setJournal(journal.getId())
                .setInode(InodeId.ROOT.value())
                .build();
        return client.ask(
                channel -> LeasesGrpc.newBlockingStub(channel).acquireLease(request), JournalReply::getRefusal);
    }

    private List<JournalState> journals() {
        try (StateView view = store.view(KvStore.NEWEST)) {
            return new NamesReader(view).leases().journals();
        }
    }
}
