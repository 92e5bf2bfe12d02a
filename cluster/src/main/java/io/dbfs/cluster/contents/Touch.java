package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.TouchOperation;

/** Updates atimes. Contents, version and ctime do not change. */
final class Touch {
    private Touch() {}

    static ContentsOutcome apply(ContentsState state, TouchOperation operation) {
        if (operation.getAccessesCount() > ContentsLimits.REPLY_ENTRIES_MAX) {
            throw new FsException(
                    Errno.EINVAL,
                    "accesses: " + operation.getAccessesCount() + " (expected: at most "
                            + ContentsLimits.REPLY_ENTRIES_MAX + ")");
        }
        ContentsOutcome.Builder outcome = ContentsOutcome.newBuilder();
        for (TouchOperation.Access access : operation.getAccessesList()) {
            if (access.getInode() == 0) {
                continue;
            }
            state.file(new InodeId(access.getInode())).ifPresent(record -> {
                FileRecord.Builder file = record.toBuilder();
                if (file.getAttributes().getAtimeNanos() < access.getAtimeNanos()) {
                    file.getAttributesBuilder().setAtimeNanos(access.getAtimeNanos());
                    state.putFile(file.build());
                }
                outcome.addTouched(file.getAttributes());
            });
        }
        return outcome.build();
    }
}
