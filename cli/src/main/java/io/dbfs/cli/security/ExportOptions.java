package io.dbfs.cli.security;

import com.google.protobuf.ByteString;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.security.AddressRange;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.ExportRules;
import io.dbfs.proto.Squash;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The directory and the access rules of a new export. */
final class ExportOptions {
    private static final String NOBODY = "65534:65534";

    private static final Pattern IDS = Pattern.compile("([0-9]{1,10}):([0-9]{1,10})");

    @Option(
            names = "--path",
            paramLabel = "DIR",
            required = true,
            converter = PathArgument.class,
            description = "An existing directory. " + PathArgument.DESCRIPTION)
    private String path;

    @Option(names = "--ro", description = "Make the export read-only.")
    private boolean readOnly;

    @Option(
            names = "--no-delete",
            description = "Forbid deleting and replacing directory entries. Files can still be written and truncated.")
    private boolean noDelete;

    @Option(
            names = "--root-squash",
            paramLabel = "UID:GID",
            arity = "0..1",
            fallbackValue = NOBODY,
            description = "Map root to this user and group (default: ${FALLBACK-VALUE}).")
    private @Nullable String rootSquash;

    @Option(
            names = "--all-squash",
            paramLabel = "UID:GID",
            arity = "0..1",
            fallbackValue = NOBODY,
            description = "Map all users to this user and group (default: ${FALLBACK-VALUE}).")
    private @Nullable String allSquash;

    @Option(
            names = "--from",
            paramLabel = "RANGE",
            split = ",",
            description = "Allow mounts only from these address ranges, such as 10.0.0.0/8 (default: any address).")
    private List<String> from = List.of();

    String path() {
        return path;
    }

    CreateExportRequest request(String name) {
        ArgumentChecks.requireName("NAME", name);
        if (!path.startsWith("/")) {
            throw ArgumentChecks.invalid("--path", path, "an absolute path, such as /projects");
        }
        return CreateExportRequest.newBuilder()
                .setName(name)
                .setPath(ByteString.copyFromUtf8(path))
                .setRules(rules())
                .build();
    }

    private ExportRules rules() {
        ExportRules.Builder rules = ExportRules.newBuilder()
                .setReadOnly(readOnly)
                .setNoDelete(noDelete)
                .addAllFrom(from.stream().map(ExportOptions::range).toList());
        if (rootSquash != null && allSquash != null) {
            throw CommandFailure.usage("--root-squash and --all-squash cannot be combined (expected: one of them)");
        }
        if (rootSquash != null) {
            squash(rules.setSquash(Squash.SQUASH_ROOT), "--root-squash", rootSquash);
        } else if (allSquash != null) {
            squash(rules.setSquash(Squash.SQUASH_ALL), "--all-squash", allSquash);
        }
        return rules.build();
    }

    private static String range(String text) {
        try {
            return AddressRange.parse(text).toString();
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage("--from: " + e.getMessage());
        }
    }

    private static void squash(ExportRules.Builder rules, String option, String ids) {
        Matcher parts = IDS.matcher(ids);
        if (!parts.matches()) {
            throw CommandFailure.usage(option + ": " + ids + " (expected: UID:GID, such as " + NOBODY + ")");
        }
        long uid = Long.parseLong(parts.group(1));
        long gid = Long.parseLong(parts.group(2));
        if (uid == 0 || uid > ArgumentChecks.ID_MAX || gid > ArgumentChecks.ID_MAX) {
            throw CommandFailure.usage(
                    option + ": " + ids + " (expected: IDs up to " + ArgumentChecks.ID_MAX + ", and not root)");
        }
        rules.setAnonymousUid((int) uid).setAnonymousGid((int) gid);
    }
}
