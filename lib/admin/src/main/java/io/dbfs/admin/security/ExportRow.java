package io.dbfs.admin.security;

import io.dbfs.proto.ExportInfo;
import java.util.List;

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
