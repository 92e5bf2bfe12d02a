package io.dbfs.admin.security;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.ExportsGrpc;
import io.dbfs.proto.ListExportsRequest;
import io.dbfs.proto.RemoveExportRequest;
import java.util.List;

/** Creates, lists and removes exports. */
public record ExportAdmin(SystemAccess access) {
    /** Creates an export of an existing directory. */
    public void create(CreateExportRequest request) {
        access.supernode(ExportsGrpc.getCreateExportMethod(), request);
    }

    /** Sorted by name. */
    public List<ExportRow> list() {
        return access
                .supernode(ExportsGrpc.getListExportsMethod(), ListExportsRequest.getDefaultInstance())
                .getExportsList()
                .stream()
                .map(ExportRow::of)
                .toList();
    }

    /** Removes an export, and keeps its directory. */
    public void remove(String name) {
        access.supernode(
                ExportsGrpc.getRemoveExportMethod(),
                RemoveExportRequest.newBuilder().setName(name).build());
    }
}
