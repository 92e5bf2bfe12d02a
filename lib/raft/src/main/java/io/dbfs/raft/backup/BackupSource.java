package io.dbfs.raft.backup;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import java.util.List;

/** A running system that is being backed up. Methods block, and throw an unchecked exception if a leader is unavailable. */
public interface BackupSource {
    /** Returns the group that stores the namespace. */
    Group supernode();

    /** Returns the clusters to back up, from a status that is read after this method was called. */
    List<Group> clusters();

    /** Returns the system's ID, or an empty string if it has none yet. */
    String systemId();

    /** Returns the public half of the recovery key, or no bytes if the system is not encrypted. */
    ByteString recoveryKey();

    /** The name of a Raft group, and a connection to its leader. */
    record Group(String name, Leader leader) {}

    /** Calls the leader of one group. */
    interface Leader {
        /** Returns a reply that has no refusal, or throws. */
        <Q, A> A call(MethodDescriptor<Q, A> method, Q request);
    }
}
