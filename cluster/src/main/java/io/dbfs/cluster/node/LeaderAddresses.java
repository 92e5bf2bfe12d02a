package io.dbfs.cluster.node;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ApiLocator;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.common.config.ServerAddress;
import io.dbfs.machine.ReplicatedGroup.Leadership;
import io.dbfs.proto.NodeRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds the leader through this process's own replica: Raft provides the leader's Raft address, which the node table, or
 * initially the list of initial members, maps to its API address.
 */
final class LeaderAddresses implements ApiLocator {
    private final ContentsGroup group;
    private final Supplier<String> ownAddress;
    private final List<ServerAddress> founders;

    LeaderAddresses(ContentsGroup group, Supplier<String> ownAddress, List<ServerAddress> founders) {
        this.group = group;
        this.ownAddress = ownAddress;
        this.founders = founders;
    }

    @Override
    public Optional<String> leaderAddress() {
        Leadership leadership = group.group().leadership();
        if (leadership.leads()) {
            return Optional.of(ownAddress.get());
        }
        String raft = leadership.leaderRaftAddress();
        if (raft.isEmpty()) {
            return Optional.empty();
        }
        return group.readNow(ContentsView::nodes).stream()
                .filter(node -> node.getRaftAddress().equals(raft))
                .map(NodeRecord::getAddress)
                .findFirst()
                .or(() -> founders.stream()
                        .filter(founder -> founder.raft().equals(raft))
                        .map(ServerAddress::api)
                        .findFirst());
    }
}
