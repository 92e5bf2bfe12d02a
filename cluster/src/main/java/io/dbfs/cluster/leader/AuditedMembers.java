package io.dbfs.cluster.leader;

import io.dbfs.common.config.Quantities;
import io.dbfs.proto.BackupGrpc;
import io.dbfs.proto.CollectChunksReply;
import io.dbfs.proto.ContentsChecksGrpc;
import io.dbfs.proto.DrainReply;
import io.dbfs.proto.DrainRequest;
import io.dbfs.proto.LeaveReply;
import io.dbfs.proto.LeaveRequest;
import io.dbfs.proto.MaintainReply;
import io.dbfs.proto.MaintainRequest;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.OpenStateReply;
import io.dbfs.proto.ScrubGrpc;
import io.dbfs.proto.StartScrubReply;
import io.dbfs.proto.VerifyChunksReply;
import io.dbfs.rpc.audit.AuditLog;
import io.dbfs.rpc.audit.AuditedCalls;
import java.time.Duration;

/** What administrators do at a cluster that is noted in the audit log of its leading node. */
public final class AuditedMembers {
    private AuditedMembers() {}

    public static AuditedCalls of(AuditLog audit) {
        return new AuditedCalls(audit)
                .with(MembersGrpc.getLeaveMethod(), "remove node", AuditedMembers::removed, LeaveReply::getRefusal)
                .with(MembersGrpc.getDrainMethod(), "drain node", AuditedMembers::drained, DrainReply::getRefusal)
                .with(
                        ScrubGrpc.getStartScrubMethod(),
                        "start scrub",
                        request -> "n" + request.getNodeId(),
                        StartScrubReply::getRefusal)
                .with(
                        ScrubGrpc.getVerifyChunksMethod(),
                        "verify chunks",
                        request -> "n" + request.getNodeId(),
                        VerifyChunksReply::getRefusal)
                .with(
                        ContentsChecksGrpc.getCollectChunksMethod(),
                        "collect chunks",
                        request -> "",
                        CollectChunksReply::getRefusal)
                .with(BackupGrpc.getOpenStateMethod(), "back up contents", request -> "", OpenStateReply::getRefusal)
                .with(
                        MembersGrpc.getMaintainMethod(),
                        "maintain node",
                        AuditedMembers::maintained,
                        MaintainReply::getRefusal);
    }

    private static String removed(LeaveRequest request) {
        return "n" + request.getNodeId() + (request.getForce() ? ", by force" : "");
    }

    private static String maintained(MaintainRequest request) {
        return "n" + request.getNodeId()
                + (request.getDurationMillis() == 0
                        ? ", ended"
                        : " for " + Quantities.text(Duration.ofMillis(request.getDurationMillis())));
    }

    private static String drained(DrainRequest request) {
        return "n" + request.getNodeId() + (request.getUndo() ? ", undone" : "");
    }
}
