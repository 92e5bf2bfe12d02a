package io.dbfs.cli.monitor;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.check.LostReport;
import io.dbfs.cli.base.Output;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Progress;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** One run of {@code dbfs status --lost}. */
final class LostListing {
    /** Bounds the report. The list of paths has no limit. */
    private static final int EMPTIED_MAX = 10_000;

    private final AdminClient admin;
    private final Progress progress;
    private long paths;

    LostListing(AdminClient admin, Progress progress) {
        this.admin = admin;
        this.progress = progress;
    }

    /** The leading slash of each path keeps rsync from reading a name that starts with # or ; as a comment. */
    void printPaths(PrintWriter out) {
        requireAudited(admin.rollbacks().awaitAudits());
        admin.rollbacks()
                .findAffected(
                        path -> {
                            out.print(path + '\0');
                            paths++;
                        },
                        progress);
        if (out.checkError()) {
            throw CommandFailure.unavailable("the list is incomplete, because the output cannot be written");
        }
        if (paths > 0) {
            throw CommandFailure.failed(
                    "affected paths: " + paths
                            + "; replace them from a copy with: rsync -aHAX --ignore-times --whole-file --from0 --files-from=LIST COPY/ MOUNT/");
        }
    }

    void printReport(Output output) {
        boolean audited = admin.rollbacks().awaitAudits();
        LostReport chunks = admin.replicas().lost(admin.clusters(), progress);
        List<String> emptied = new ArrayList<>();
        admin.rollbacks()
                .findEmptied(
                        path -> {
                            if (++paths <= EMPTIED_MAX) {
                                emptied.add(path);
                            }
                        },
                        progress);
        LostReport report = new LostReport(
                chunks.chunks(), chunks.paths(), emptied, audited && chunks.complete() && paths <= EMPTIED_MAX);
        output.println(LostText.view(report), LostText.render(report).stripTrailing());
        LostText.requireNone(report);
        if (paths > 0) {
            boolean retains = admin.clusters().stream()
                    .anyMatch(cluster -> cluster.getFigures().getRetainedFiles() > 0);
            throw CommandFailure.failed(
                    "files that may have lost their contents: " + paths
                            + (retains ? "; first recover what `dbfs retained list` shows" : "")
                            + "; list them for rsync with `dbfs status --lost -0`, and replace or touch them; after a restore or rollback, also run: dbfs rollback accept");
        }
        requireAudited(audited);
    }

    private static void requireAudited(boolean audited) {
        if (!audited) {
            throw CommandFailure.unavailable(
                    "the list is not complete until all nodes have compared their chunks with the metadata; start or remove the nodes that are down, and use a longer --timeout");
        }
    }
}
