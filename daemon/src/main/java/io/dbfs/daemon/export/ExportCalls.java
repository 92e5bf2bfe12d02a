package io.dbfs.daemon.export;

import io.dbfs.client.codec.RemoteCall;
import io.dbfs.client.connection.GroupCalls;
import io.dbfs.proto.CreateExportReply;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.ExportInfo;
import io.dbfs.proto.ExportsGrpc;
import io.dbfs.proto.ListExportsReply;
import io.dbfs.proto.ListExportsRequest;
import io.dbfs.proto.RemoveExportReply;
import io.dbfs.proto.RemoveExportRequest;
import java.util.List;

/** Calls that manage a system's exports. */
public record ExportCalls(GroupCalls supernode) {
    /** Returns the name. */
    public String create(CreateExportRequest request) {
        CreateExportReply unused = supernode.call(
                RemoteCall.of(ExportsGrpc.getCreateExportMethod(), request, CreateExportReply::getRefusal));
        return request.getName();
    }

    /** Sorted by name. */
    public List<ExportInfo> list() {
        return supernode
                .call(RemoteCall.of(
                        ExportsGrpc.getListExportsMethod(),
                        ListExportsRequest.getDefaultInstance(),
                        ListExportsReply::getRefusal))
                .getExportsList();
    }

    /** Returns the name. */
    public String remove(String name) {
        RemoveExportReply unused = supernode.call(RemoteCall.of(
                ExportsGrpc.getRemoveExportMethod(),
                RemoveExportRequest.newBuilder().setName(name).build(),
                RemoveExportReply::getRefusal));
        return name;
    }
}
