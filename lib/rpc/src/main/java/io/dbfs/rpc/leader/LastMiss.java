package io.dbfs.rpc.leader;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.rpc.TransportFailures;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** Reports the last miss as EIO. */
final class LastMiss implements Misses {
    private final String group;
    private @Nullable FsException last;

    LastMiss(String group) {
        this.group = group;
    }

    @Override
    public void failed(String address, Status failure) {
        last = new FsException(
                Errno.EIO, address + ": " + TransportFailures.reason(failure), failure.asRuntimeException());
    }

    @Override
    public void withoutLeader(String address) {
        last = new FsException(Errno.EIO, "no leader of the " + group);
    }

    @Override
    public FsException failure() {
        return last != null ? last : new FsException(Errno.EIO, "no leader of the " + group + " is known");
    }
}
