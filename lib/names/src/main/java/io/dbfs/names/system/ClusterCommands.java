package io.dbfs.names.system;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.names.state.ClusterNames;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTables.Pair;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.proto.ClusterPair;
import io.dbfs.proto.ClusterPairsRecord;
import io.dbfs.proto.ConfirmReleasedCommand;
import io.dbfs.proto.NamespaceRecord;
import io.dbfs.proto.NodeReportReply;
import io.dbfs.proto.PutPairCommand;
import io.dbfs.proto.RegisterClusterCommand;
import io.dbfs.proto.RegisteredCluster;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** Commands on the records of clusters: their names, their mirrors, and the contents that they still have to delete. */
public final class ClusterCommands {
    private ClusterCommands() {}

    /** Assigns an id to a new cluster, or returns the existing one; EEXIST if another cluster has the name and keeps it. */
    public static NodeReportReply register(NamesTransaction transaction, RegisterClusterCommand command) {
        RegisteredCluster wanted = command.getCluster();
        Optional<RegisteredCluster> known = transaction.reader().cluster(wanted.getName());
        if (known.isPresent()) {
            if (!known.get().getUuid().equals(wanted.getUuid())) {
                beginAgain(transaction, known.get(), wanted.getUuid());
            }
            return reply(known.get().getId());
        }
        NamespaceRecord.Builder namespace = transaction.namespace();
        int id = namespace.getLastCluster() + 1;
        namespace.setLastCluster(id);
        NamesTables.CLUSTERS.put(
                transaction.state(), (long) id, wanted.toBuilder().setId(id).build());
        return reply(id);
    }

    /** Gives the name and id of a lost cluster to a new one. */
    private static void beginAgain(NamesTransaction transaction, RegisteredCluster lost, String uuid) {
        if (!ClusterNames.mayBeginAgain(transaction.reader(), lost.getName())) {
            throw ClusterNames.taken(lost, uuid);
        }
        NamespaceRecord.Builder namespace = transaction.namespace();
        int range = namespace.getLastCluster() + 1;
        namespace.setLastCluster(range);
        NamesTables.CLUSTERS.put(
                transaction.state(),
                (long) lost.getId(),
                lost.toBuilder().setUuid(uuid).setChunkRange(range).build());
    }

    /** Adds or replaces a mirror pair; EAGAIN if its record has changed since the caller read it. */
    public static void putPair(NamesTransaction transaction, PutPairCommand command) {
        ClusterPair pair = command.getPair();
        List<ClusterPair> pairs = new ArrayList<>(transaction.reader().clusterPairs());
        long revision = pairs.stream()
                .filter(known -> known.getHome().equals(pair.getHome()))
                .mapToLong(ClusterPair::getRevision)
                .findFirst()
                .orElse(0);
        if (revision != command.getPreviousRevision()) {
            throw new FsException(Errno.EAGAIN, "the mirror of cluster " + pair.getHome() + " was changed meanwhile");
        }
        if (revision == 0 && transaction.reader().cluster(pair.getMirror()).isPresent()) {
            throw new FsException(
                    Errno.EEXIST,
                    "cluster " + pair.getMirror()
                            + " already exists and may contain files: choose a new name, then start nodes with that name");
        }
        pairs.removeIf(known -> known.getHome().equals(pair.getHome()));
        pairs.add(pair.toBuilder().setRevision(revision + 1).build());
        NamesTables.CLUSTER_PAIRS.put(
                transaction.state(),
                ClusterPairsRecord.newBuilder().addAllPairs(pairs).build());
    }

    private static NodeReportReply reply(int id) {
        return NodeReportReply.newBuilder().setClusterId(id).build();
    }

    /** Removes from the release queue what a cluster has dropped. */
    public static void confirmReleased(NamesTransaction transaction, ConfirmReleasedCommand command) {
        NamespaceRecord.Builder namespace = transaction.namespace();
        for (long inode : new LinkedHashSet<>(command.getInodesList())) {
            Pair release = new Pair(command.getCluster(), inode);
            if (NamesTables.RELEASES.contains(transaction.state(), release)) {
                NamesTables.RELEASES.remove(transaction.state(), release);
                namespace.setReleasesPending(namespace.getReleasesPending() - 1);
            }
        }
    }
}
