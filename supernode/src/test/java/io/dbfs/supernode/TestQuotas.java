package io.dbfs.supernode;

import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.GetStatusRequest;
import io.dbfs.proto.ListQuotasRequest;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.proto.QuotasGrpc;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.SetQuotaRequest;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.testing.Await;

/** Sets quotas for the tests of mounts and gateways. */
public final class TestQuotas {
    private TestQuotas() {}

    /** Needs at least one mount or gateway. Returns when each of them enforces the quota, and its usage includes all earlier changes. A limit of 0 is none. */
    public static void set(GroupCalls supernode, QuotaSubject subject, long bytes, long inodes) {
        SetQuotaRequest limits = SetQuotaRequest.newBuilder()
                .setSubject(subject)
                .setBytes(bytes)
                .setInodes(inodes)
                .build();
        long revision = supernode.call(QuotasGrpc.getSetQuotaMethod(), limits).getRevision();
        ListQuotasRequest usage = ListQuotasRequest.newBuilder()
                .setSubject(subject)
                .setFresh(true)
                .build();
        Await.until(
                "the usage is counted",
                () -> supernode
                        .call(QuotasGrpc.getListQuotasMethod(), usage)
                        .getQuotas(0)
                        .hasUsed());
        Await.until("all mounts have confirmed the quota", () -> {
            GetStatusReply status =
                    supernode.call(RegistryGrpc.getGetStatusMethod(), GetStatusRequest.getDefaultInstance());
            return status.getMountsCount() > 0
                    && status.getMountsList().stream().allMatch(mount -> mount.getQuotaRevision() >= revision);
        });
    }
}
