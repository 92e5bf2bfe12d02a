package io.dbfs.raft.backup;

import com.google.protobuf.ByteString;
import io.dbfs.proto.BackupGrpc;
import io.dbfs.proto.OpenStateReply;
import io.dbfs.proto.OpenStateRequest;
import io.dbfs.proto.ReadStateReply;
import io.dbfs.proto.ReadStateRequest;
import io.dbfs.proto.StateOrigin;
import io.dbfs.proto.StateRecords;
import java.io.Closeable;

/** A view of the state of one group of a running system. Not thread-safe. */
final class GroupState implements Closeable {
    private final BackupSource.Group group;
    private final OpenStateReply opened;
    private ByteString last = ByteString.EMPTY;
    private boolean complete;
    /** False once the view is closed or a call has failed, so that closing does not wait for the same leader again. */
    private boolean needsClose = true;

    /** Opens a view. */
    GroupState(BackupSource.Group group) {
        this.group = group;
        this.opened = group.leader()
                .call(
                        BackupGrpc.getOpenStateMethod(),
                        OpenStateRequest.newBuilder().setCanEncrypt(true).build());
    }

    /** The name of the Raft group. */
    String group() {
        return group.name();
    }

    StateOrigin origin() {
        return opened.getOrigin();
    }

    /** Whether everything was read; the view is closed then. */
    boolean isComplete() {
        return complete;
    }

    /** The next records. */
    StateRecords next() {
        needsClose = false;
        ReadStateReply reply = read(ReadStateRequest.newBuilder().setAfter(last));
        needsClose = true;
        int count = reply.getRecords().getRecordsCount();
        if (count > 0) {
            last = reply.getRecords().getRecords(count - 1).getKey();
        }
        if (reply.getEnd()) {
            complete = true;
            close();
        }
        return reply.getRecords();
    }

    @Override
    public void close() {
        if (needsClose) {
            needsClose = false;
            var _ = read(ReadStateRequest.newBuilder().setClose(true));
        }
    }

    private ReadStateReply read(ReadStateRequest.Builder request) {
        return group.leader()
                .call(
                        BackupGrpc.getReadStateMethod(),
                        request.setView(opened.getView()).build());
    }
}
