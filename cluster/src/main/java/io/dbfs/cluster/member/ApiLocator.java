package io.dbfs.cluster.member;

import io.dbfs.raft.Replies;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupCalls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds the API address of the cluster's leader. Thread-safe, does not block. */
@FunctionalInterface
public interface ApiLocator {
    /** "host:port" of the leader's API; empty if unknown. */
    Optional<String> leaderAddress();

    /** Replies that redirect clients to the leader that this locator finds. */
    default Replies replies() {
        return new Replies(named -> leaderAddress().orElse(""), (operation, cause) -> operation + ": " + cause);
    }

    /** Calls to a cluster's leader. The locators are asked in order if no reply has named the leader. */
    static GroupCalls calls(Channels channels, List<ApiLocator> locators) {
        return GroupCalls.among(
                "cluster",
                cached -> cached.isEmpty()
                        ? locators.stream()
                                .map(ApiLocator::leaderAddress)
                                .flatMap(Optional::stream)
                                .findFirst()
                                .stream()
                                .toList()
                        : List.of(cached),
                channels::calls,
                Duration.ofSeconds(2));
    }
}
