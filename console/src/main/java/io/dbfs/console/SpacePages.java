package io.dbfs.console;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.UsageAge;
import io.dbfs.admin.json.JsonText;
import io.dbfs.admin.tree.CountedUsage;
import io.dbfs.admin.tree.QuotaAdmin;
import io.dbfs.admin.tree.QuotaView;
import io.dbfs.admin.tree.UsageRow;
import io.dbfs.common.text.ByteText;
import io.dbfs.proto.QuotaSubject;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Shows where the space is, and the quotas. No page makes mounts flush their changes or scans files. */
record SpacePages(AdminClient admin, Supplier<OwnerNames> names) {
    private static final int ROWS_MAX = 200;
    private static final double NEARLY_FULL = 0.9;

    /** Returns the totals and the quota of a directory, and its largest subdirectories. */
    String directory(PageArguments arguments) {
        String path = ByteText.decode(FileQueries.path(arguments));
        QuotaSubject directory = admin.quotas().directory(path);
        List<UsageRow> rows = CountedUsage.run(admin.access(), directory.getId(), path, 1, UsageAge.RECENT)
                .orElseThrow(() ->
                        new ConsoleRefusal(Refused.UNAVAILABLE, "the usage is still being counted; try again later"));
        JsonArray largest = new JsonArray();
        rows.stream()
                .skip(1)
                .sorted(Comparator.comparingLong(UsageRow::allocatedBytes).reversed())
                .limit(ROWS_MAX)
                .forEach(row -> largest.add(withPath(row, row.path())));
        JsonObject page = new JsonObject();
        page.add("total", withPath(rows.get(0), path));
        page.add("quota", describe(admin.quotas().get(directory, UsageAge.RECENT), names.get()));
        page.add("directories", largest);
        page.addProperty("count", rows.size() - 1);
        return page.toString();
    }

    /** Returns the users or groups that use the most space. */
    String owners(PageArguments arguments) {
        String by = arguments.find("by").orElse("user");
        QuotaSubject.Kind kind = switch (by) {
            case "user" -> QuotaSubject.Kind.USER;
            case "group" -> QuotaSubject.Kind.GROUP;
            default -> throw new ConsoleRefusal(Refused.BAD_REQUEST, "by: " + by + " (expected: user or group)");
        };
        QuotaAdmin.Owners largest = admin.quotas().owners(kind, ROWS_MAX, UsageAge.RECENT);
        JsonObject page = new JsonObject();
        page.add("owners", describe(largest.owners()));
        page.addProperty("count", largest.count());
        return page.toString();
    }

    /** Returns the fullest quotas whose path, ID or name contains the filter. */
    String quotas(PageArguments arguments) {
        String filter = arguments.find("filter").orElse("").toLowerCase(Locale.ROOT);
        OwnerNames known = names.get();
        List<QuotaView> all = admin.quotas().list(UsageAge.RECENT);
        List<QuotaView> matching = all.stream()
                .filter(quota -> (quota.subject() + " " + name(quota, known).orElse(""))
                        .toLowerCase(Locale.ROOT)
                        .contains(filter))
                .sorted(Comparator.comparingDouble(quota -> -quota.fullness().orElse(0)))
                .toList();
        JsonObject page = new JsonObject();
        page.add("quotas", describe(matching));
        page.addProperty("count", matching.size());
        page.addProperty(
                "nearly_full", all.stream().filter(SpacePages::isNearlyFull).count());
        return page.toString();
    }

    private static boolean isNearlyFull(QuotaView quota) {
        return quota.fullness().orElse(0) >= NEARLY_FULL;
    }

    private JsonArray describe(List<QuotaView> quotas) {
        OwnerNames known = names.get();
        JsonArray rows = new JsonArray();
        quotas.stream().limit(ROWS_MAX).forEach(quota -> rows.add(describe(quota, known)));
        return rows;
    }

    private static JsonObject describe(QuotaView quota, OwnerNames known) {
        JsonObject row = withPath(quota, quota.path());
        row.addProperty("name", name(quota, known).orElse(null));
        row.addProperty(
                "fullness", quota.fullness().isPresent() ? quota.fullness().getAsDouble() : null);
        row.addProperty("nearly_full", isNearlyFull(quota));
        return row;
    }

    private static Optional<String> name(QuotaView quota, OwnerNames known) {
        return switch (quota.kind()) {
            case "user" -> Optional.ofNullable(known.users().get(quota.id()));
            case "group" -> Optional.ofNullable(known.groups().get(quota.id()));
            default -> Optional.empty();
        };
    }

    private static JsonObject withPath(Object view, @Nullable String path) {
        JsonObject row = JsonText.tree(view).getAsJsonObject();
        row.addProperty("encoded_path", path == null ? null : EncodedPath.encode(ByteText.encode(path)));
        return row;
    }
}
