package io.dbfs.cli.export;

import io.dbfs.cli.options.NameOutput;
import io.dbfs.cli.system.AlignedTable;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemQuery;
import io.dbfs.daemon.export.ExportCalls;
import io.dbfs.proto.ExportInfo;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code dbfs export list}. */
@Command(
        name = "list",
        description = "Lists exports with their directories and access rules.",
        footer = "dbfs export list")
public final class ExportListCommand implements Runnable {
    @Mixin
    private SystemQuery query;

    @Override
    public void run() {
        try (SystemAccess access = query.openAuthority()) {
            List<ExportRow> exports = exports(access);
            query.print(exports, table(exports));
        }
    }

    /** All exports. */
    public static List<ExportRow> exports(SystemAccess access) {
        return access.supernode(calls -> new ExportCalls(calls).list()).stream()
                .map(ExportRow::of)
                .toList();
    }

    private static AlignedTable table(List<ExportRow> exports) {
        AlignedTable table = new AlignedTable("EXPORT", "DIRECTORY", "ACCESS", "SQUASH", "FROM");
        for (ExportRow export : exports) {
            String access = export.readOnly() ? "read" : export.noDelete() ? "write, no delete" : "write";
            table.row(
                    export.name(),
                    export.path().isEmpty() ? "(removed)" : NameOutput.shown(export.path()),
                    access,
                    export.squash().equals("none") ? "none" : export.squash() + " to " + export.anonymous(),
                    export.from().isEmpty() ? "everywhere" : String.join(",", export.from()));
        }
        return table;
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
        static ExportRow of(ExportInfo info) {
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
