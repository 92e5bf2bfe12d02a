package io.dbfs.console;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.dbfs.admin.AdminClient;
import io.dbfs.admin.check.FileCopyReport;
import io.dbfs.admin.json.JsonText;
import io.dbfs.admin.node.NodeJson;
import io.dbfs.proto.ActivityGrouping;
import io.dbfs.support.audit.AuditTail;
import java.util.Map;
import java.util.function.Supplier;

/** Provides the administration pages in the format that the commands print with {@code --json}. Thread-safe. */
final class SystemPages {

    private final AdminClient admin;
    private final AuditTail audit;
    private final StatusCache statuses;
    private final Supplier<OwnerNames> owners;

    SystemPages(AdminClient admin, SharedSources shared) {
        this.admin = admin;
        audit = shared.audit();
        statuses = shared.statuses();
        owners = shared.owners();
    }

    String read(PageQuery query) {
        PageArguments arguments = query.arguments();
        return switch (query.page()) {
            case STATUS -> statuses.refresh(admin).json().toString();
            case NODES -> nodes();
            case ACTIVITY -> activity(grouping(arguments));
            case HISTORY -> new ChartsPage(admin).read(arguments);
            case EVENTS -> json(admin.health().events());
            case AUDITS -> json(admin.consoles().audit(statuses.refresh(admin).reply()));
            case MOUNTS -> new MountPage(admin).read(statuses.fromLeader(admin));
            // Paths would take a scan of all names.
            case TASKS -> json(admin.nodes().tasks(statuses.fromLeader(admin).reply(), inodes -> Map.of()));
            // The status page shows which servers do not respond.
            case SLOW ->
                json(admin.health().slow(statuses.recent(admin).reply(), unreachable -> {}, inodes -> Map.of()));
            case SNAPSHOTS ->
                json(admin.snapshots().list(statuses.fromLeader(admin).reply()));
            case USAGE -> new SpacePages(admin, owners).directory(arguments);
            case OWNERS -> new SpacePages(admin, owners).owners(arguments);
            case QUOTAS -> new SpacePages(admin, owners).quotas(arguments);
            case TOKENS -> json(admin.tokens().list());
            case CERTIFICATES -> json(admin.certificates().list());
            case USERS -> json(admin.users().list());
            case EXPORTS -> json(admin.exports().list());
            case AUDIT -> {
                // No server is asked for the log, so this checks the rights.
                admin.tokens().list();
                yield json(audit.read());
            }
            case WHY -> why(JsonText.path(FileQueries.path(arguments)));
            case FILES, FILE, SEARCH, CHANGES, TRANSFERS, FILE_SNAPSHOTS, VERSIONS, RESTORES ->
                throw new IllegalArgumentException(query.page() + " is not a system page");
        };
    }

    private String why(String path) {
        FileCopyReport report = admin.replicas().locate(path);
        JsonObject page = JsonText.tree(report).getAsJsonObject();
        page.addProperty("verdict", report.verdict());
        return page.toString();
    }

    private static String json(Object view) {
        return JsonText.tree(view).toString();
    }

    private String nodes() {
        StatusCache.Entry status = statuses.fromLeader(admin);
        JsonArray nodes = new JsonArray();
        admin.nodes().list(status.reply()).forEach(node -> nodes.add(NodeJson.of(node.cluster(), node.listed())));
        JsonObject page = new JsonObject();
        JsonElement clusters = status.json().get("clusters").deepCopy();
        clusters.getAsJsonArray().forEach(cluster -> cluster.getAsJsonObject().remove("nodes"));
        page.add("clusters", clusters);
        page.add("nodes", nodes);
        return page.toString();
    }

    private String activity(ActivityGrouping grouping) {
        JsonArray rows = JsonText.tree(admin.health().activity(grouping)).getAsJsonArray();
        if (grouping == ActivityGrouping.BY_USER) {
            Map<Long, String> users = owners.get().users();
            for (JsonElement element : rows) {
                JsonObject row = element.getAsJsonObject();
                String uid = row.get("subject").getAsString();
                row.addProperty("owner", uid.matches("[0-9]+") ? users.get(Long.valueOf(uid)) : null);
            }
        }
        return rows.toString();
    }

    private static ActivityGrouping grouping(PageArguments arguments) {
        String by = arguments.find("by").orElse("mount");
        return switch (by) {
            case "mount" -> ActivityGrouping.BY_MOUNT;
            case "user" -> ActivityGrouping.BY_USER;
            case "directory" -> ActivityGrouping.BY_DIRECTORY;
            case "node" -> ActivityGrouping.BY_NODE;
            default ->
                throw new ConsoleRefusal(
                        Refused.BAD_REQUEST, "by: " + by + " (expected: mount, user, directory or node)");
        };
    }
}
