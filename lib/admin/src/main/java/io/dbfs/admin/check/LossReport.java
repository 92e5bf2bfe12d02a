package io.dbfs.admin.check;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The effect on a cluster of losing several nodes at once. The component names are JSON field names: they may be added,
 * but not changed or removed.
 *
 * @param nodes names of those that would be lost
 * @param keepsMajority whether the cluster would keep its quorum; otherwise no file of it can be read until enough
 *     nodes are back
 * @param lostFiles paths of files of which a part would be lost; at most {@link #FILES_MAX}
 * @param moreFiles there are more such files
 * @param allFiles how many files the cluster has if no replica of its metadata is left: all are lost, also those whose contents
 *     are in the metadata; otherwise 0
 * @param chunksAlreadyLost chunks that are unreadable now, which the other fields do not count
 * @param lastCopies chunks with one copy left
 * @param bytesToCopy that would have to be copied to restore the replica count
 * @param freeBytes that the other nodes have room for, including the space of shards that replicas would replace
 * @param mirror a cluster that has copies of all files and can replace this one; null: there is none
 * @param mirrorLagFiles the files whose latest changes that mirror lacks
 * @param supernodeKeepsQuorum whether a majority of the supernode processes would remain
 * @param unreachableNodes other nodes that are unreachable now but not declared dead; the report assumes that they return
 * @param enoughNodes whether a node that accepts chunks would remain for each of the cluster's default replicas
 */
public record LossReport(
        String cluster,
        List<String> nodes,
        boolean keepsMajority,
        List<String> lostFiles,
        boolean moreFiles,
        long allFiles,
        long chunksAlreadyLost,
        long lastCopies,
        long bytesToCopy,
        long freeBytes,
        @Nullable String mirror,
        long mirrorLagFiles,
        boolean supernodeKeepsQuorum,
        List<String> unreachableNodes,
        boolean enoughNodes) {
    static final int FILES_MAX = 1000;

    /** Whether a file would be lost, or the cluster would be unavailable. */
    public boolean isHarmful() {
        return !keepsMajority || allFiles > 0 || !lostFiles.isEmpty();
    }
}
