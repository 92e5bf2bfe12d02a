package io.dbfs.admin.tree;

import com.google.protobuf.ByteString;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.tree.SnapshotViews.Space;
import io.dbfs.common.Progress;
import io.dbfs.proto.ClusterHistoryGrpc;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.ListReleasedDataReply;
import io.dbfs.proto.ListReleasedDataRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Computes what the deletion of a set of snapshots would free. This is not the sum over its members, which share data. */
record ReleaseForecast(SystemAccess access) {
    Space of(List<Long> epochs, Progress progress) {
        long dataBytes = 0;
        long metadataBytes = 0;
        try (Progress.Step step = progress.start("chunks", 0)) {
            for (ClusterStatus cluster : access.allClusters()) {
                Space freed = of(cluster, epochs, step);
                dataBytes += freed.dataBytes();
                metadataBytes += freed.metadataBytes();
            }
        }
        return new Space(dataBytes, metadataBytes);
    }

    private Space of(ClusterStatus cluster, List<Long> epochs, Progress.Step step) {
        // Only chunks whose references have been seen in part are remembered.
        Map<Long, Long> releasedBytes = new HashMap<>();
        long dataBytes = 0;
        long metadataBytes = 0;
        ByteString after = ByteString.EMPTY;
        do {
            ListReleasedDataReply page = access.cluster(
                    cluster,
                    ClusterHistoryGrpc.getListReleasedDataMethod(),
                    ListReleasedDataRequest.newBuilder()
                            .addAllEpochs(epochs)
                            .setAfter(after)
                            .build());
            for (ListReleasedDataReply.Reference chunk : page.getReferencesList()) {
                if (releasedBytes.merge(chunk.getChunkId(), chunk.getReleasedBytes(), Long::sum)
                        >= chunk.getPastBytes()) {
                    releasedBytes.remove(chunk.getChunkId());
                    dataBytes += chunk.getSnapshotBytes();
                }
            }
            metadataBytes += page.getRecordBytes();
            step.add(page.getReferencesCount());
            after = page.getNext();
        } while (!after.isEmpty());
        return new Space(dataBytes, metadataBytes);
    }
}
