package io.dbfs.supernode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Errno;
import io.dbfs.proto.AddSupernodeReply;
import io.dbfs.proto.AddSupernodeRequest;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.PromoteSupernodeReply;
import io.dbfs.proto.PromoteSupernodeRequest;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.RemoveSupernodeReply;
import io.dbfs.proto.RemoveSupernodeRequest;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.rpc.Channels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
final class SupernodeGrowthIT {
    @TempDir
    Path folder;

    @Test
    void oneProcessGrowsToThreeAndTheFirstOneIsReplaced() throws IOException {
        try (SupernodeGroup group = new SupernodeGroup(folder, 1)) {
            SupernodeServer first = group.start(0);
            String a = first.address();
            try (SupernodeClient client = group.client()) {
                client.createInCluster(client.openSession(), 1, "f");
            }
            String b = group.startAnother();
            String c = group.startAnother();
            try (SupernodeClient client = group.client()) {
                assertFalse(add(client, b).getKnown());
                await(client, votes -> votes.equals(Map.of(a, true, b, false)));
                assertTrue(add(client, b).getKnown());

                assertFalse(add(client, c).getKnown());
                await(client, votes -> votes.equals(Map.of(a, true, b, true, c, true)));

                while (!remove(client, a).getGone()) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
                }
                await(
                        client,
                        votes -> !votes.containsKey(a)
                                && Set.copyOf(votes.values()).size() == 2);
                try (SupernodeClient removed = new SupernodeClient(List.of(a))) {
                    GetStatusReply told = removed.awaitStatus(status -> status.getSupernodesCount() == 2
                            && !status.getRefusal().getLeader().isEmpty());
                    assertEquals(client.leader(), told.getRefusal().getLeader());
                }
                first.close();
                group.restart(1);
                group.restart(2);
                assertTrue(client.lookup("f").hasInode());
            }
        }
    }

    @Test
    void theFirstProcessWithANewDiskIsRestoredAndBeginsNoNewSupernode() throws IOException {
        try (SupernodeGroup group = new SupernodeGroup(folder, 1)) {
            String a = group.start(0).address();
            String b = group.startAnother();
            String c = group.startAnother();
            try (SupernodeClient client = group.client()) {
                client.createInCluster(client.openSession(), 1, "f");
                add(client, b);
                add(client, c);
                await(client, votes -> votes.equals(Map.of(a, true, b, true, c, true)));
                group.replaceDisk(0);
                try (SupernodeClient first = new SupernodeClient(List.of(a))) {
                    GetStatusReply restored =
                            first.awaitStatus(status -> status.getInodes() > 0 && status.getSupernodesCount() == 3);
                    assertEquals(client.status().getInodes(), restored.getInodes());
                }
            }
        }
    }

    @Test
    void theSecondOfTwoTakesOverWhenTheFirstIsLost() throws IOException {
        try (SupernodeGroup group = new SupernodeGroup(folder, 1)) {
            SupernodeServer first = group.start(0);
            String b = group.startAnother();
            assertTrue(promote(b).getRefusal().getMessage().startsWith("it has no supernode data"));
            try (SupernodeClient client = group.client();
                    SupernodeClient second = new SupernodeClient(List.of(b))) {
                client.createInCluster(client.openSession(), 1, "f");
                add(client, b);
                await(client, votes -> votes.equals(Map.of(first.address(), true, b, false)));
                var _ = promoteUntil(b, Errno.EBUSY.code());

                first.close();
                PromoteSupernodeReply reply = promoteUntil(b, 0);
                assertEquals(List.of(first.address()), reply.getLostList());
                assertTrue(reply.getLastChangeNanos() > 0);

                await(second, votes -> votes.equals(Map.of(b, true)));
                assertTrue(second.lookup("f").hasInode());
                assertEquals(List.of(), promote(b).getLostList());
                String c = group.startAnother();
                add(second, c);
                await(second, votes -> votes.equals(Map.of(b, true, c, false)));
            }
        }
    }

    /** Until the reply is this one: the process learns a moment later that it was added, and that its leader is gone. */
    private static PromoteSupernodeReply promoteUntil(String address, int errno) {
        PromoteSupernodeReply reply = promote(address);
        for (int i = 0; i < 1000 && reply.getRefusal().getErrno() != errno; i++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            reply = promote(address);
        }
        assertEquals(errno, reply.getRefusal().getErrno(), reply::toString);
        return reply;
    }

    private static PromoteSupernodeReply promote(String address) {
        try (Channels channels = new Channels()) {
            return RegistryGrpc.newBlockingStub(channels.control(address))
                    .withDeadlineAfter(1, TimeUnit.MINUTES)
                    .promoteSupernode(PromoteSupernodeRequest.getDefaultInstance());
        }
    }

    private static AddSupernodeReply add(SupernodeClient client, String address) {
        AddSupernodeReply reply = client.ask(
                channel -> RegistryGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(5, TimeUnit.SECONDS)
                        .addSupernode(AddSupernodeRequest.newBuilder()
                                .setAddress(address)
                                .build()),
                AddSupernodeReply::getRefusal);
        assertEquals("", reply.getRefusal().getMessage());
        return reply;
    }

    private static RemoveSupernodeReply remove(SupernodeClient client, String address) {
        RemoveSupernodeReply reply = client.ask(
                channel -> RegistryGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(5, TimeUnit.SECONDS)
                        .removeSupernode(RemoveSupernodeRequest.newBuilder()
                                .setAddress(address)
                                .build()),
                RemoveSupernodeReply::getRefusal);
        assertEquals("", reply.getRefusal().getMessage());
        return reply;
    }

    /** Waits until it is as expected who votes. */
    private static void await(SupernodeClient client, Predicate<Map<String, Boolean>> expected) {
        Map<String, Boolean> last = Map.of();
        for (int i = 0; i < 1000; i++) {
            last = client.status().getSupernodesList().stream()
                    .collect(Collectors.toMap(SupernodeStatus::getAddress, SupernodeStatus::getVotes));
            if (expected.test(last)) {
                return;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        throw new AssertionError("who votes: " + last);
    }
}
