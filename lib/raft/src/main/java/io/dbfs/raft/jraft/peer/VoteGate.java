package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.google.protobuf.Message;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a replica that lost its log out of elections until it has recovered everything it may have acknowledged.
 *
 * <p>Why this is safe. Replica X has lost entries that it acknowledged and votes that it gave. An entry is lost if a leader
 * without it is elected, which requires X's vote, or if a deposed leader commits other entries in its place, which requires X's
 * acknowledgement. Therefore X at first replies to nothing: no votes, entries or heartbeats. It only records which leader sends
 * it entries, and queries this leader's commit index <em>c</em>, confirmed by a majority (Raft's ReadIndex). As X does not reply
 * to heartbeats, this is a majority Q of the others, and it was queried after X restarted without its data:
 * <ul>
 *   <li>Any majority that included X before shares a member with Q other than X. If a leader was elected with X's vote, or
 *       committed an entry with X's acknowledgement, this member knew its term. The confirmed leader's term is therefore not
 *       lower, and by Raft's rules it has every committed entry: all of them are at or below <em>c</em>.
 *   <li>A deposed leader cannot commit anything with X's help: the members outside Q are, together with X, less than a majority,
 *       and those in Q reject an earlier term.
 * </ul>
 *
 * <p>Then X accepts entries from any leader, but neither votes nor becomes a candidate until it has applied entries up to
 * <em>c</em>. From then on it is equivalent to a replica that never lost data. Commit indexes that it receives are valid from any
 * sender.
 *
 * <p>A vote that X gave before its data loss may still be counted by a candidate outside Q (with five voters or more). X keeps
 * its vote file, and with it the term of that vote, if it is readable. If not, and because of acknowledgements in transit, X
 * waits for ten election timeouts before its query: candidates and requests have timed out long before.
 */
public final class VoteGate {
    /** Static, since JRaft creates its clients itself. */
    private static final ConcurrentMap<String, VoteGate> CLOSED = new ConcurrentHashMap<>();

    private volatile String leader = "";

    private VoteGate() {}

    /** Excludes a replica from elections. */
    public static VoteGate close(String groupId, String raftAddress) {
        return CLOSED.computeIfAbsent(key(groupId, raftAddress), ignored -> new VoteGate());
    }

    /** Readmits a replica to elections. */
    public static void open(String groupId, String raftAddress) {
        CLOSED.remove(key(groupId, raftAddress));
    }

    /** Whether a replica may process a peer's request; records the leader. */
    static boolean admits(Message request) {
        if (CLOSED.isEmpty()) {
            return true;
        }
        if (request instanceof AppendEntriesRequest entries) {
            VoteGate gate = find(entries.getGroupId(), entries.getPeerId());
            if (gate != null) {
                gate.leader = entries.getServerId();
            }
            return true;
        }
        if (request instanceof RequestVoteRequest vote) {
            return find(vote.getGroupId(), vote.getPeerId()) == null;
        }
        return !(request instanceof TimeoutNowRequest now) || find(now.getGroupId(), now.getPeerId()) == null;
    }

    /** Whether a replica may send this request to a peer. */
    static boolean allows(Object request) {
        return CLOSED.isEmpty()
                || !(request instanceof RequestVoteRequest vote)
                || find(vote.getGroupId(), vote.getServerId()) == null;
    }

    /** "host:port" of the last sender of entries; empty if there is none. */
    public String leader() {
        return leader;
    }

    private static @Nullable VoteGate find(String groupId, String peer) {
        return CLOSED.get(key(groupId, peer));
    }

    private static String key(String groupId, String peer) {
        return groupId + "@" + peer;
    }
}
