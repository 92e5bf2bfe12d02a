package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.cluster.contents.state.ContentsTables;
import io.dbfs.cluster.contents.state.ContentsTables.NodeChunk;
import io.dbfs.common.ChunkId;
import io.dbfs.proto.ChangeReplicas;
import io.dbfs.proto.ConfirmDropped;
import io.dbfs.proto.RefreshChunks;
import java.util.ArrayList;
import java.util.List;

/** Commands that change which node holds which chunk. */
final class ReplicaCommands {
    private ReplicaCommands() {}

    static void change(ContentsState state, ChangeReplicas command) {
        NodeCommands.require(state, command.getNodeId());
        state.chunks().setShortOfSpace(command.getShortOfSpaceList());
        command.getAddedList().forEach(chunk -> state.chunks().addReplica(new ChunkId(chunk), command.getNodeId()));
        command.getRemovedList()
                .forEach(chunk -> state.chunks().removeReplica(new ChunkId(chunk), command.getNodeId()));
        command.getDamagedList()
                .forEach(chunk -> state.chunks().damageReplica(new ChunkId(chunk), command.getNodeId()));
    }

    /** Loading a chunk's record is enough: every loaded record is re-evaluated at the command's end. */
    static void refresh(ContentsState state, RefreshChunks command) {
        state.chunks().setShortOfSpace(command.getShortOfSpaceList());
        command.getChunkIdsList().forEach(chunk -> state.chunks().findOwner(new ChunkId(chunk)));
    }

    static void confirmDropped(ContentsState state, ConfirmDropped command) {
        command.getChunkIdsList()
                .forEach(chunk -> ContentsTables.DROPS.remove(
                        state.changes(), new NodeChunk(command.getNodeId(), new ChunkId(chunk))));
    }

    /**
     * Cancels the pending deletions of chunks that are still in use. A replica may have moved back to its node after the backup.
     * The next audit of the node finds it.
     */
    static void restored(ContentsState state) {
        List<NodeChunk> inUse = new ArrayList<>();
        ContentsTables.DROPS.scan(state.changes(), drop -> {
            if (ContentsTables.CHUNKS.get(state.changes(), drop.chunk()).isPresent()) {
                inUse.add(drop);
            }
            return true;
        });
        inUse.forEach(drop -> ContentsTables.DROPS.remove(state.changes(), drop));
    }
}
