package io.dbfs.supernode.export;

import io.dbfs.proto.CreateExportReply;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.ExportsGrpc;
import io.dbfs.proto.ListExportsReply;
import io.dbfs.proto.ListExportsRequest;
import io.dbfs.proto.RemoveExportReply;
import io.dbfs.proto.RemoveExportRequest;
import io.dbfs.supernode.authority.AuditedReplies;
import io.dbfs.supernode.authority.SystemAuthority;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.support.audit.AuditLog;
import io.grpc.stub.StreamObserver;

/** Serves exports to administrators and the storage driver over gRPC, and writes the audit log. No method blocks. */
public final class ExportsService extends ExportsGrpc.ExportsImplBase {
    private final SupernodeState state;
    private final ExportRequests exports;
    private final AuditedReplies replies;

    public ExportsService(SupernodeState state, SystemAuthority authority, AuditLog audit) {
        this.state = state;
        this.exports = new ExportRequests(state);
        this.replies = new AuditedReplies(state, authority, audit);
    }

    @Override
    public void createExport(CreateExportRequest request, StreamObserver<CreateExportReply> client) {
        replies.answer(
                ExportsGrpc.getCreateExportMethod(),
                request,
                client,
                caller -> exports.create(caller, request).thenApply(done -> CreateExportReply.getDefaultInstance()));
    }

    @Override
    public void listExports(ListExportsRequest request, StreamObserver<ListExportsReply> client) {
        state.replies()
                .send(
                        "list exports",
                        exports.list()
                                .thenApply(found -> ListExportsReply.newBuilder()
                                        .addAllExports(found)
                                        .build()),
                        ListExportsReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void removeExport(RemoveExportRequest request, StreamObserver<RemoveExportReply> client) {
        replies.answer(
                ExportsGrpc.getRemoveExportMethod(),
                request,
                client,
                caller -> exports.remove(caller, request.getName())
                        .thenApply(done -> RemoveExportReply.getDefaultInstance()));
    }
}
