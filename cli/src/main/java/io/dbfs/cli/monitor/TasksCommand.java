package io.dbfs.cli.monitor;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.node.TaskOverview;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.ClusterOptions;
import io.dbfs.cli.base.Output;
import io.dbfs.common.config.Quantities;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code dbfs tasks}. */
@Command(name = "tasks", description = "Shows running and queued background tasks.", footer = "dbfs tasks --paths")
final class TasksCommand extends BaseCommand {
    @Mixin
    private ClusterOptions system;

    @Mixin
    private Output.Document output;

    @Mixin
    private PathOptions paths;

    @Override
    protected void run() {
        AdminClient admin = system.admin();
        List<TaskOverview> clusters =
                admin.nodes().tasks(admin.statusFromLeader(), inodes -> paths.of(inodes, admin, progress()));
        output.print(clusters, (all, out) -> all.forEach(cluster -> out.print(text(cluster))));
    }

    static String text(TaskOverview overview) {
        StringBuilder text = new StringBuilder("Cluster " + overview.cluster() + "\n");
        if (overview.running().isEmpty() && overview.waiting().isEmpty()) {
            return text.append("  no background work\n").toString();
        }
        if (!overview.running().isEmpty()) {
            AlignedTable table = new AlignedTable("RUNNING", "NODE", "FOR", "LEFT", "CHUNK", "FILE");
            overview.running()
                    .forEach(task -> table.row(
                            task.kind(),
                            task.node(),
                            time(task.runningSeconds()),
                            bytes(task.leftBytes()),
                            orEmpty(task.chunk()),
                            orEmpty(task.file())));
            text.append(table);
        }
        if (!overview.waiting().isEmpty()) {
            AlignedTable table = new AlignedTable("WAITING", "TASKS", "FOR", "LEFT", "FIRST FILES");
            overview.waiting()
                    .forEach(tasks -> table.row(
                            tasks.kind(),
                            tasks.count() == null ? "" : tasks.count() + (tasks.countComplete() ? "" : "+"),
                            time(tasks.waitingSeconds()),
                            bytes(tasks.leftBytes()),
                            String.join(", ", tasks.files())));
            text.append(table);
        }
        return text.toString();
    }

    private static String time(@Nullable Long seconds) {
        return seconds == null ? "" : Quantities.text(Duration.ofSeconds(seconds));
    }

    private static String bytes(@Nullable Long bytes) {
        return bytes == null ? "" : Quantities.describeBytes(bytes);
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }
}
