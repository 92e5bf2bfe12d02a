package io.dbfs.cli.console;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.dbfs.cli.explain.FileCopyReport;
import io.dbfs.cli.explain.FileLocator;
import io.dbfs.cli.explain.WhyCommand;
import io.dbfs.cli.export.ExportListCommand;
import io.dbfs.cli.files.FileText;
import io.dbfs.cli.health.ActivityView;
import io.dbfs.cli.health.SlowCommand;
import io.dbfs.cli.host.HostViews;
import io.dbfs.cli.member.ClusterNode;
import io.dbfs.cli.node.NodeJson;
import io.dbfs.cli.options.JsonText;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.task.TaskOverview;
import io.dbfs.cli.user.UserViews;
import io.dbfs.console.ConsoleRefusal;
import io.dbfs.console.PageArguments;
import io.dbfs.console.PageQuery;
import io.dbfs.proto.ActivityGrouping;
import io.dbfs.proto.ActivityPeriod;
import io.dbfs.proto.GetActivityHistoryReply;
import io.dbfs.proto.GetActivityHistoryRequest;
import io.dbfs.proto.HealthChecksGrpc;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** What an administrator sees of the system, as the commands print it with {@code --json}. Thread-safe. */
final class SystemPages {
    private static final long SECONDS_MAX = Instant.MAX.getEpochSecond();
    /** Names of servers that do not answer: the status has them as well. */
    private static final PrintWriter UNSEEN = new PrintWriter(Writer.nullWriter());

    private final SystemAccess access;
    private final AuditTail audit;
    private final StatusCache statuses;

    SystemPages(SystemAccess access, AuditTail audit, StatusCache statuses) {
        this.access = access;
        this.audit = audit;
        this.statuses = statuses;
    }

    String read(PageQuery query) {
        PageArguments arguments = query.arguments();
        return switch (query.page()) {
            case STATUS -> statuses.refresh(access).json().toString();
            case NODES -> nodes();
            case ACTIVITY -> json(ActivityView.ask(access, grouping(arguments)));
            case HISTORY -> history(arguments);
            case MOUNTS -> new MountPage(access).read(statuses.fromLeader(access));
            // Paths would take a scan of all names.
            case TASKS ->
                json(TaskOverview.ask(access, statuses.fromLeader(access).reply(), inodes -> Map.of()));
            case SLOW -> json(SlowCommand.ask(access, statuses.recent(access).reply(), UNSEEN, inodes -> Map.of()));
            case TOKENS -> json(HostViews.tokens(access));
            case CERTIFICATES -> json(HostViews.certificates(access));
            case USERS -> json(UserViews.accounts(access));
            case EXPORTS -> json(ExportListCommand.exports(access));
            case AUDIT -> {
                // No server is asked for the log, so this checks the rights.
                List<HostViews.Token> unused = HostViews.tokens(access);
                yield audit.read();
            }
            case WHY -> why(FileText.path(FileQueries.path(arguments)));
            case FILES, FILE, SEARCH, CHANGES, TRANSFERS ->
                throw new IllegalArgumentException(query.page() + " is not a system page");
        };
    }

    private String why(String path) {
        FileCopyReport report = new FileLocator(access).locate(path);
        JsonObject page = JsonText.tree(report).getAsJsonObject();
        page.addProperty("verdict", WhyCommand.verdict(report));
        return page.toString();
    }

    private static String json(Object view) {
        return JsonText.tree(view).toString();
    }

    private String nodes() {
        StatusCache.Entry status = statuses.fromLeader(access);
        JsonArray nodes = new JsonArray();
        ClusterNode.all(access, status.reply()).forEach(node -> nodes.add(NodeJson.of(node.cluster(), node.listed())));
        JsonObject page = new JsonObject();
        JsonElement clusters = status.json().get("clusters").deepCopy();
        clusters.getAsJsonArray().forEach(cluster -> cluster.getAsJsonObject().remove("nodes"));
        page.add("clusters", clusters);
        page.add("nodes", nodes);
        return page.toString();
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

    private String history(PageArguments arguments) {
        long after = arguments.find("after").isPresent() ? arguments.number("after", 0, SECONDS_MAX) : 0;
        GetActivityHistoryRequest request =
                GetActivityHistoryRequest.newBuilder().setAfterSeconds(after).build();
        GetActivityHistoryReply reply =
                access.supernode(calls -> calls.call(HealthChecksGrpc.getGetActivityHistoryMethod(), request));
        JsonObject page = new JsonObject();
        page.add("recent", periods(reply.getRecentList()));
        page.add("day", periods(reply.getDayList()));
        return page.toString();
    }

    /** Each as a list of time, operations, bytes and latency: there are more than a thousand. */
    private static JsonArray periods(List<ActivityPeriod> periods) {
        JsonArray rows = new JsonArray(periods.size());
        for (ActivityPeriod period : periods) {
            JsonArray row = new JsonArray(4);
            row.add(period.getBeginSeconds());
            row.add(Math.round(period.getOperationsPerSecond() * 10) / 10.0);
            row.add(Math.round(period.getBytesPerSecond()));
            row.add(period.getLatencyMicros());
            rows.add(row);
        }
        return rows;
    }
}
