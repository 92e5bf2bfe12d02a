package io.dbfs.client;

import io.dbfs.client.connection.Connection;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.contents.Flusher;
import io.dbfs.client.inode.QuotaLedger;
import io.dbfs.client.model.Headroom;
import io.dbfs.client.model.QuotaKinds;
import io.dbfs.common.InodeId;
import io.dbfs.rpc.leader.RemoteCall;
import java.time.Duration;

/** Connects a mount's quota ledger to its session, its buffers and the supernode. */
record MountQuotas(Connection connection, NamesClient names, Flusher flusher) implements QuotaLedger.Mount {
    @Override
    public QuotaKinds kinds() {
        return connection.session().quotas();
    }

    @Override
    public Headroom ask(RemoteCall<Headroom> request, Duration timeout) {
        return connection.supernode().call(request, timeout);
    }

    @Override
    public Headroom ask(RemoteCall<Headroom> request) {
        return connection.supernode().call(request);
    }

    @Override
    public long renewals() {
        return connection.session().renewals();
    }

    @Override
    public void flushNames() {
        names.syncOf(InodeId.ROOT).run();
    }

    @Override
    public void flushContents() {
        flusher.commitAllNow();
    }
}
