package io.dbfs.admin.security;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.ExportInfo;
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
        return exports().stream().map(ExportRow::of).toList();
    }

    /** Returns the exports as the supernode reports them, with the exact bytes of their paths. */
    public List<ExportInfo> exports() {
        return access.supernode(ExportsGrpc.getListExportsMethod(), ListExportsRequest.getDefaultInstance())
                .getExportsList();
    }

    /** Removes an export, and keeps its directory. */
    public void remove(String name) {
        access.supernode(
                ExportsGrpc.getRemoveExportMethod(),
                RemoveExportRequest.newBuilder().setName(name).build());
    }

    /**
     * An export as JSON. The component names are the format: they may be added, but not changed or removed.
     *
     * @param path empty if the directory was removed
     * @param squash "none", "root" or "all"
     * @param anonymous "UID:GID" of squashed users
     */
    public record ExportRow(
            String name,
            String path,
            boolean readOnly,
            boolean noDelete,
            String squash,
            String anonymous,
            List<String> from) {
        public static ExportRow of(ExportInfo info) {
            return new ExportRow(
                    info.getName(),
                    info.getPath().toStringUtf8(),
                    info.getRules().getReadOnly(),
                    info.getRules().getNoDelete(),
                    switch (info.getRules().getSquash()) {
                        case SQUASH_ROOT -> "root";
                        case SQUASH_ALL, UNRECOGNIZED -> "all";
                        case SQUASH_NONE -> "none";
                    },
                    Integer.toUnsignedString(info.getRules().getAnonymousUid()) + ":"
                            + Integer.toUnsignedString(info.getRules().getAnonymousGid()),
                    List.copyOf(info.getRules().getFromList()));
        }
    }
}
