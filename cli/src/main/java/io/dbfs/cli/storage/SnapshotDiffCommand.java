package io.dbfs.cli.storage;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.dbfs.admin.json.JsonText;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.NameOutput;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.cli.base.PathOperands;
import io.dbfs.cli.base.SystemFlags;
import io.dbfs.host.SystemPath;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.SnapshotDifference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dbfs snapshot diff}. */
@Command(
        name = "diff",
        description = {
            "Lists what changed between two snapshots, or since one.",
            "Each line begins with + (created), - (deleted), R (renamed), M (contents modified) or A (mode, owner, flags or extended attributes changed). The time depends on the number of changes, not on the number of files."
        },
        footer = {"dbfs snapshot diff monday tuesday", "dbfs snapshot diff @14:02 /projects"})
final class SnapshotDiffCommand extends BaseCommand implements PathOperands.Source {
    /** Longer results are printed in sorted batches, so that memory stays bounded. */
    private static final int SORTED_MAX = 100_000;

    @Mixin
    private SystemFlags system;

    @Mixin
    private Output.Lines output;

    @Parameters(index = "0", paramLabel = "A", description = "The earlier snapshot.")
    private String from;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "B",
            description =
                    "The later snapshot (default: the live filesystem). An argument that contains a slash or begins with a dot is taken as PATH.")
    private @Nullable String to;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "PATH",
            description = "List only the changes at and below this path. " + PathArgument.DESCRIPTION)
    private @Nullable String path;

    private final List<SnapshotDifference> batch = new ArrayList<>();

    private boolean omitsLater() {
        return path == null && to != null && (to.contains("/") || to.startsWith("."));
    }

    @Override
    public List<String> pathOperands() {
        return List.of(Objects.requireNonNullElse(omitsLater() ? to : path, "/"));
    }

    @Override
    protected void run() {
        String wanted = SystemPath.fromRoot(pathOperands().get(0));
        system.admin()
                .snapshots()
                .compare(from, Optional.ofNullable(omitsLater() ? null : to), wanted, progress(), difference -> {
                    batch.add(difference);
                    if (batch.size() == SORTED_MAX) {
                        flush();
                    }
                });
        flush();
    }

    private void flush() {
        batch.sort(Comparator.comparing(SnapshotDifference::getPath, ByteString.unsignedLexicographicalComparator())
                .thenComparing(difference -> difference.getKind() != SnapshotDifference.Kind.DELETED)
                .thenComparing(SnapshotDifference::getKind));
        output.print(
                output.isJson() ? batch.stream().map(SnapshotDiffCommand::json).toList() : List.of(),
                (_, out) -> batch.forEach(difference -> out.println(text(difference))));
        batch.clear();
    }

    private static JsonObject json(SnapshotDifference difference) {
        JsonObject json = new JsonObject();
        json.addProperty("change", difference.getKind().name().toLowerCase(Locale.ROOT));
        json.addProperty("type", difference.getType().name().toLowerCase(Locale.ROOT));
        json.addProperty("path", JsonText.path(difference.getPath()));
        if (!difference.getOldPath().isEmpty()) {
            json.addProperty("old_path", JsonText.path(difference.getOldPath()));
        }
        return json;
    }

    private static String text(SnapshotDifference difference) {
        String suffix = difference.getType() == InodeType.DIRECTORY
                        && difference.getPath().size() > 1
                ? "/"
                : "";
        String shown = NameOutput.shown(difference.getPath()) + suffix;
        return switch (difference.getKind()) {
            case CREATED -> "+ " + shown;
            case DELETED -> "- " + shown;
            case RENAMED -> "R " + NameOutput.shown(difference.getOldPath()) + suffix + " -> " + shown;
            case MODIFIED -> "M " + shown;
            case ATTRIBUTES -> "A " + shown;
            case KIND_UNSPECIFIED, UNRECOGNIZED -> "? " + shown;
        };
    }
}
