package io.dbfs.daemon.export;

import io.dbfs.proto.CreateExportReply;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.ExportInfo;
import io.dbfs.proto.ExportsGrpc;
import io.dbfs.proto.ListExportsRequest;
import io.dbfs.proto.RemoveExportReply;
import io.dbfs.proto.RemoveExportRequest;
import io.dbfs.rpc.leader.GroupCalls;
import java.util.List;

/** Calls that manage a system's exports. */
public record ExportCalls(GroupCalls supernode) {
    /** Returns the name. */
    public String create(CreateExportRequest request) {
        CreateExportReply unused = supernode.call(ExportsGrpc.getCreateExportMethod(), request);
        return request.getName();
    }

    /** Sorted by name. */
    public List<ExportInfo> list() {
        return supernode
                .call(ExportsGrpc.getListExportsMethod(), ListExportsRequest.getDefaultInstance())
                .getExportsList();
    }

    /** Returns the name. */
    public String remove(String name) {
        RemoveExportReply unused = supernode.call(
                ExportsGrpc.getRemoveExportMethod(),
                RemoveExportRequest.newBuilder().setName(name).build());
        return name;
    }
}
