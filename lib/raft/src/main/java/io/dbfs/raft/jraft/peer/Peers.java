package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import io.dbfs.machine.ReplicatedGroup.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Converts members to and from JRaft's types. */
public final class Peers {
    private Peers() {}

    public static PeerId peer(String raftAddress) {
        PeerId peer = new PeerId();
        if (!peer.parse(raftAddress)) {
            throw new IllegalArgumentException("raftAddress: " + raftAddress + " (expected: host:port)");
        }
        return peer;
    }

    public static String address(PeerId peer) {
        return peer.getEndpoint().toString();
    }

    public static Configuration configuration(Collection<Member> members) {
        Configuration configuration = new Configuration();
        for (Member member : members) {
            put(configuration, member);
        }
        return configuration;
    }

    /** Voters first. */
    public static List<Member> members(Configuration configuration) {
        List<Member> members = new ArrayList<>();
        configuration.getPeers().forEach(peer -> members.add(new Member(address(peer), true)));
        configuration.getLearners().forEach(peer -> members.add(new Member(address(peer), false)));
        return members;
    }

    private static void put(Configuration configuration, Member member) {
        PeerId peer = peer(member.raftAddress());
        if (member.votes()) {
            configuration.addPeer(peer);
        } else {
            configuration.addLearner(peer);
        }
    }
}
