package io.dbfs.raft.jraft.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.ByteString;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.raft.jraft.peer.ReplicationPace.FollowerRace;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class ReplicationPaceTest {
    private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);

    private long nanos = 7;
    private final ReplicationPace pace = new ReplicationPace("a:1", () -> nanos);

    private void voters(String... addresses) {
        pace.membersChanged(Stream.concat(
                        Stream.concat(Stream.of("a:1"), Stream.of(addresses)).map(address -> new Member(address, true)),
                        Stream.of(new Member("learner:1", false)))
                .toList());
    }

    private static Endpoint endpoint(String address) {
        return Peers.peer(address).getEndpoint();
    }

    /** Commits until the race is over. Each follower takes the given number of microseconds, in ascending order. */
    private void race(Object... followersAndMicros) {
        for (int round = 0; round < FollowerRace.REPLIES; round++) {
            long sent = nanos;
            for (int i = 0; i < followersAndMicros.length; i += 2) {
                nanos = sent + TimeUnit.MICROSECONDS.toNanos((Integer) followersAndMicros[i + 1]);
                pace.stored(endpoint((String) followersAndMicros[i]), sent);
            }
        }
    }

    private List<String> paced(String... addresses) {
        return Stream.of(addresses)
                .filter(address -> pace.sleepNanos(endpoint(address), nanos + ReplicationPace.PAUSE_NANOS) > 0)
                .toList();
    }

    @Test
    void onlyLearnersArePacedBeforeTheFollowersAreMeasured() {
        voters("b:1", "c:1");
        assertEquals(List.of("learner:1"), paced("b:1", "c:1", "learner:1"));
    }

    @Test
    void nobodyIsPacedWithFewerThanThreeVoters() {
        voters("b:1");
        race("b:1", 100, "learner:1", 200);
        assertEquals(List.of(), paced("b:1", "learner:1"));
    }

    @Test
    void theFastestFollowersThatCompleteAQuorumAreNotPaced() {
        voters("b:1", "c:1", "d:1", "e:1");
        race("learner:1", 50, "e:1", 100, "b:1", 200, "c:1", 300, "d:1", 400);
        assertEquals(List.of("c:1", "d:1"), paced("b:1", "c:1", "d:1", "e:1"));
    }

    @Test
    void aFollowerOnAnotherHostIsPreferred() {
        voters("a:2", "b:1");
        race("a:2", 100, "b:1", 150);
        assertEquals(List.of("a:2"), paced("a:2", "b:1"));
    }

    @Test
    void theOnlyOtherHostIsNotPacedHoweverSlowItIs() {
        voters("a:2", "b:1");
        race("a:2", 100, "b:1", 1000);
        assertEquals(List.of(), paced("a:2", "b:1"));
    }

    @Test
    void aLateCommitReleasesTheOthersAndTheyMayWin() {
        voters("b:1", "c:1");
        race("b:1", 100, "c:1", 200);
        for (int i = 0; i < 100; i++) {
            pace.proposed();
            pace.completed(MILLISECOND);
        }

        pace.proposed();
        nanos += 3 * MILLISECOND;
        assertEquals(List.of("c:1"), paced("b:1", "c:1"));
        nanos += MILLISECOND;
        assertEquals(List.of("learner:1"), paced("b:1", "c:1", "learner:1"));

        pace.completed(4 * MILLISECOND);
        race("c:1", 200);
        assertEquals(List.of("b:1"), paced("b:1", "c:1"));
    }

    @Test
    void theChoiceIsRepeatedFromTimeToTime() {
        voters("b:1", "c:1");
        race("b:1", 100, "c:1", 200);
        nanos += ReplicationPace.CHOICE_NANOS;
        pace.stored(endpoint("b:1"), nanos);

        race("c:1", 50, "b:1", 100);
        assertEquals(List.of("b:1"), paced("b:1", "c:1"));
    }

    @Test
    void aChangeOfMembersReleasesAllFollowers() {
        voters("b:1", "c:1");
        race("b:1", 100, "c:1", 200);
        voters("c:1", "d:1");
        assertEquals(List.of(), paced("c:1", "d:1"));
    }

    /** The clock does not advance, so a pause would never end. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aReplicaThatIsCatchingUpNeitherPausesNorWins() {
        voters("b:1", "c:1");
        AppendEntriesRequest backlog = AppendEntriesRequest.newBuilder()
                .setGroupId("g")
                .setServerId("a:1")
                .setPeerId("b:1")
                .setTerm(1)
                .setPrevLogTerm(1)
                .setPrevLogIndex(10)
                .setCommittedIndex(1000)
                .addEntries(EntryMeta.newBuilder().setTerm(1).setType(EntryType.ENTRY_TYPE_DATA))
                .setData(ByteString.copyFrom(new byte[1 << 20]))
                .build();
        AppendEntriesResponse stored =
                AppendEntriesResponse.newBuilder().setTerm(1).setSuccess(true).build();
        for (int i = 0; i < FollowerRace.REPLIES; i++) {
            pace.afterReply(endpoint("b:1"), backlog).accept(stored);
            pace.afterReply(endpoint("learner:1"), backlog).accept(stored);
        }
        assertEquals(List.of(), paced("b:1", "c:1"));
    }
}
