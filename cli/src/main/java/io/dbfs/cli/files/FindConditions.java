package io.dbfs.cli.files;

import com.google.protobuf.ByteString;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.config.Timestamps;
import io.dbfs.common.text.ByteText;
import io.dbfs.files.FileType;
import io.dbfs.files.SearchOrder;
import io.dbfs.files.SearchRequest;
import io.dbfs.files.SearchedTag;
import io.dbfs.host.SystemPath;
import io.dbfs.host.UserIds;
import io.dbfs.services.path.FilePath;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The search conditions and the sort order of {@code dbfs find}. */
final class FindConditions {
    @Parameters(
            paramLabel = "TEXT",
            arity = "0..1",
            description =
                    "Match names that contain this text, ignoring case. With the wildcards `*` or `?`, it must match the"
                            + " whole name. A path that begins with `/` is the same as --below.")
    private @Nullable String text;

    @Option(
            names = "--name",
            paramLabel = "GLOB",
            description = "Match the whole name. Quote the wildcards `*`, `?` and `[...]`.")
    private @Nullable String name;

    @Option(
            names = {"-i", "--ignore-case"},
            description = "Ignore case in --name.")
    private boolean ignoresCase;

    @Option(
            names = "--below",
            converter = PathArgument.class,
            paramLabel = "DIR",
            defaultValue = "/",
            description = "Search under this directory (default: ${DEFAULT-VALUE}).")
    private String below = "/";

    @Option(names = "--owner", paramLabel = "USER", description = "Match files owned by this user (name or UID).")
    private @Nullable String owner;

    @Option(names = "--group", paramLabel = "GROUP", description = "Match files owned by this group (name or GID).")
    private @Nullable String group;

    @Option(
            names = "--type",
            paramLabel = "f|d|l",
            split = ",",
            description = "Match regular files (f), directories (d) or symbolic links (l). Separate several types with"
                    + " commas.")
    private List<String> types = List.of();

    @Option(
            names = "--larger",
            paramLabel = "SIZE",
            description = "Match regular files of at least this size, such as 10MiB.")
    private @Nullable String larger;

    @Option(names = "--smaller", paramLabel = "SIZE", description = "Match regular files of at most this size.")
    private @Nullable String smaller;

    @Option(
            names = "--size",
            paramLabel = "[+|-]SIZE",
            description =
                    "Match regular files that are larger than (+5M), smaller than (-5M) or exactly this size. Repeat the option for a range.")
    private List<String> sizes = List.of();

    @Option(
            names = "--newer",
            paramLabel = "TIME",
            description = "Match files modified since this time: an age (30s, 5m, 2h, 1d, 3w), a date (2026-01-31) or"
                    + " a time (`2026-01-31 12:00`, local unless it has an offset).")
    private @Nullable String newer;

    @Option(names = "--older", paramLabel = "TIME", description = "Match files not modified since this time.")
    private @Nullable String older;

    @Option(
            names = "--tag",
            paramLabel = "NAME[=VALUE]",
            description = "Match files with this tag (see `dbfs tag`). Repeat the option to require several tags.")
    private List<String> tags = List.of();

    @Option(
            names = "--sort",
            paramLabel = "name|size|time",
            defaultValue = "name",
            description = "Sort the results in ascending order of this field (default: ${DEFAULT-VALUE}).")
    private String order = "name";

    @Option(names = "--reverse", description = "Sort in descending order.")
    private boolean descends;

    @Option(names = "--fresh", description = "Wait until the index includes all changes made so far.")
    private boolean fresh;

    /** Builds the request, and fails if a size, time or user is invalid. */
    SearchRequest.Builder request(Instant now) throws IOException {
        SearchRequest.Builder request = SearchRequest.newBuilder()
                .setBelow(FilePath.parse(ByteText.encode(below)).toBytes())
                .setName(bytes(name))
                .setIgnoreCase(ignoresCase)
                .setOrder(order())
                .setDescending(descends)
                .setFresh(fresh);
        if (text != null) {
            addOperand(request, text);
        }
        types.forEach(type -> request.addTypes(type(type)));
        tags.forEach(tag -> request.addTags(tag(tag)));
        if (owner != null) {
            request.setOwner(UserIds.of("--owner", owner));
        }
        if (group != null) {
            request.setGroup(UserIds.ofGroup("--group", group));
        }
        if (larger != null) {
            request.setMinSize(size("--larger", larger));
        }
        if (smaller != null) {
            request.setMaxSize(size("--smaller", smaller));
        }
        sizes.forEach(size -> limitSize(request, size));
        if (newer != null) {
            request.setModifiedFromNanos(time("--newer", newer, now));
        }
        if (older != null) {
            request.setModifiedToNanos(time("--older", older, now));
        }
        return request;
    }

    /** No name contains a slash and hardly any contains a wildcard, so such operands are read as find(1) users mean them. */
    private void addOperand(SearchRequest.Builder request, String operand) {
        if (operand.startsWith("/") && below.equals("/")) {
            request.setBelow(FilePath.parse(ByteText.encode(SystemPath.fromRoot(operand)))
                    .toBytes());
        } else if (operand.contains("/")) {
            throw ArgumentChecks.invalid("TEXT", operand, "a part of a name; select a directory with --below DIR");
        } else if (name == null && (operand.contains("*") || operand.contains("?"))) {
            request.setName(bytes(operand)).setIgnoreCase(true);
        } else {
            request.setText(bytes(operand));
        }
    }

    /** Returns the operand if it is a path. */
    List<String> pathOperands() {
        return text != null && text.startsWith("/") ? List.of(text) : List.of();
    }

    /** Returns advice if the operand is probably not meant as a part of a name. */
    Optional<String> advice() {
        if (".".equals(text)) {
            return Optional.of("'.' matches names that contain a dot; to search a directory, use --below DIR");
        }
        if (text != null && text.matches("[0-9]{1,2}:[0-9:]+") && (newer != null || older != null)) {
            return Optional.of("'" + text
                    + "' is matched against names; put a date and its time in quotes, as in '2026-01-31 12:00'");
        }
        return Optional.empty();
    }

    private static ByteString bytes(@Nullable String text) {
        return text == null ? ByteString.EMPTY : ByteText.encode(text);
    }

    private SearchOrder order() {
        return switch (order.toLowerCase(Locale.ROOT)) {
            case "name" -> SearchOrder.BY_NAME;
            case "size" -> SearchOrder.BY_SIZE;
            case "time" -> SearchOrder.BY_MTIME;
            default -> throw CommandFailure.usage("--sort: " + order + " (expected: name, size or time)");
        };
    }

    private static FileType type(String type) {
        return switch (type) {
            case "f" -> FileType.REGULAR;
            case "d" -> FileType.DIRECTORY;
            case "l" -> FileType.SYMLINK;
            default -> throw CommandFailure.usage("--type: " + type + " (expected: f, d or l)");
        };
    }

    private static SearchedTag tag(String tag) {
        int end = tag.indexOf('=');
        if (tag.isEmpty() || end == 0) {
            throw CommandFailure.usage("--tag: '" + tag + "' (expected: NAME or NAME=VALUE)");
        }
        return end < 0
                ? SearchedTag.newBuilder().setKey(tag).build()
                : SearchedTag.newBuilder()
                        .setKey(tag.substring(0, end))
                        .setValue(ByteText.encode(tag.substring(end + 1)))
                        .build();
    }

    /** As in find(1), the suffix c means bytes. Unlike there, sizes are not rounded to the unit. */
    private static void limitSize(SearchRequest.Builder request, String text) {
        int sign = text.startsWith("+") ? 1 : text.startsWith("-") ? -1 : 0;
        long limit = Quantities.bytes(text.substring(Math.abs(sign)).replaceFirst("c$", ""))
                .map(bytes -> bytes + sign)
                .filter(bytes -> bytes >= 0)
                .orElseThrow(() ->
                        ArgumentChecks.invalid("--size", text, "a size with an optional sign, such as +5M or -100K"));
        if (sign >= 0) {
            request.setMinSize(Math.max(request.getMinSize(), limit));
        }
        if (sign <= 0) {
            request.setMaxSize(request.hasMaxSize() ? Math.min(request.getMaxSize(), limit) : limit);
        }
    }

    private static long size(String option, String text) {
        return Quantities.bytes(text)
                .orElseThrow(() -> CommandFailure.usage(option + ": " + text + " (expected: a size, such as 10MiB)"));
    }

    private static long time(String option, String text, Instant now) {
        return PastTime.nanos(text, now)
                .orElseThrow(() ->
                        CommandFailure.usage(option + ": '" + text + "' (expected: " + Timestamps.EXPECTED + ")"));
    }
}
