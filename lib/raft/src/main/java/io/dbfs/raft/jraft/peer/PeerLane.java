package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;

/** Separate connections to one peer, so that long or slow transfers in one do not delay the others. */
enum PeerLane {
    /** Log entries and their probes, in order. */
    ENTRIES,
    /** Heartbeats, votes, and other short urgent messages. */
    CONTROL,
    /** Snapshots and their files. */
    SNAPSHOTS;

    static PeerLane of(PeerCall call, Object request) {
        return switch (call) {
            case APPEND_ENTRIES -> isHeartbeat((AppendEntriesRequest) request) ? CONTROL : ENTRIES;
            case REQUEST_VOTE, TIMEOUT_NOW, READ_INDEX, PING -> CONTROL;
            case INSTALL_SNAPSHOT, GET_FILE -> SNAPSHOTS;
        };
    }

    /** JRaft's own criterion. */
    private static boolean isHeartbeat(AppendEntriesRequest request) {
        return request.getEntriesCount() == 0 && !request.hasData();
    }
}
