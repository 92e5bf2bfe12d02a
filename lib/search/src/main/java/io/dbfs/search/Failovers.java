package io.dbfs.search;

import io.dbfs.machine.KvStore;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.StateView;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.ClusterPair;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The state of the mirror pairs, as far as it concerns an index.
 *
 * @param count increases with every failover and failback, and when mirroring is stopped or resumed
 * @param homes the clusters whose files can be affected
 * @param standbys the clusters that serve no files, and may be down
 * @param servedHomes the home cluster of each mirror that serves
 */
record Failovers(long count, Set<Integer> homes, Set<Integer> standbys, Map<Integer, Integer> servedHomes) {
    /** Returns the home cluster of the files that a cluster serves. */
    int homeOf(int cluster) {
        return servedHomes.getOrDefault(cluster, cluster);
    }

    static Failovers read(ReplicatedGroup names) {
        long count = 0;
        Set<Integer> homes = new HashSet<>();
        Set<Integer> standbys = new HashSet<>();
        Map<Integer, Integer> servedHomes = new HashMap<>();
        try (StateView view = names.view(KvStore.NEWEST)) {
            NamesReader reader = new NamesReader(view);
            for (ClusterPair pair : reader.clusterPairs()) {
                count += pair.getEpoch() - 1;
                reader.cluster(pair.getHome()).ifPresent(home -> {
                    homes.add(home.getId());
                    if (pair.getMirrorServes()) {
                        reader.cluster(pair.getMirror())
                                .ifPresent(mirror -> servedHomes.put(mirror.getId(), home.getId()));
                    }
                });
                reader.cluster(pair.getMirrorServes() ? pair.getHome() : pair.getMirror())
                        .ifPresent(cluster -> standbys.add(cluster.getId()));
            }
        }
        return new Failovers(count, homes, standbys, servedHomes);
    }
}
