package io.dbfs.cli.check;

import io.dbfs.cli.progress.ItemProgress;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemQuery;
import io.dbfs.cli.walk.SystemTree;
import io.dbfs.common.text.Quoting;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import java.io.PrintWriter;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code dbfs fsck}. */
@Command(
        name = "fsck",
        description = {
            "Checks the consistency of the metadata while the system is running.",
            "Compares the namespace with the file contents and chunks recorded in the clusters, and"
                    + " prints one line for each inconsistency. Nothing is changed without --repair. To verify the"
                    + " data itself, use `dbfs scrub`.",
            "Exits with status 1 if inconsistencies remain."
        },
        footer = "dbfs fsck")
public final class FsckCommand implements Runnable {
    @Mixin
    private SystemQuery query;

    @Option(
            names = "--repair",
            description = "Delete orphaned file contents, which no directory entry refers to. If you are restoring"
                    + " from a backup, restore the newest one first.")
    private boolean repair;

    @Override
    public void run() {
        try (SystemAccess access = query.open()) {
            Inconsistencies found = new Inconsistencies();
            CheckResult result = check(access, found);
            query.print(result, FsckCommand::print);
            if (found.left() > 0) {
                throw CommandFailure.failed("inconsistencies remaining: " + found.left());
            }
        }
    }

    private static void print(CheckResult result, PrintWriter out) {
        result.inconsistencies()
                .forEach(one -> out.println(
                        Quoting.line(one.path() + ": " + one.problem()) + (one.repaired() ? "; deleted" : "")));
        out.println("checked " + result.names() + " names and the contents of " + result.files() + " files: "
                + (result.found() == 0 ? "no inconsistencies" : result.found() + " inconsistent"));
    }

    private CheckResult check(SystemAccess access, Inconsistencies found) {
        GetStatusReply status = access.ledStatus();
        List<ClusterStatus> homes = access.allClusters().stream()
                .filter(cluster -> !cluster.getPair().getMirror())
                .toList();
        Set<Integer> ids = homes.stream().map(ClusterStatus::getClusterId).collect(Collectors.toSet());
        PrintWriter err = query.err();
        NameCheck names;
        try (ItemProgress progress = ItemProgress.start("names", status.getInodes(), err)) {
            names = new NameCheck(ids, found, progress);
            names.run(new SystemTree(access), SystemTree.find(access, "/"));
        }
        new LinkCheck(access, found, err).run(names.suspects());
        long stored =
                homes.stream().mapToLong(home -> home.getFigures().getFiles()).sum();
        try (ItemProgress progress = ItemProgress.start("files", stored, err)) {
            ContentsCheck contents = new ContentsCheck(access, found, progress, repair);
            contents.run(homes, err);
            return new CheckResult(names.names(), contents.files(), found.count(), found.listed());
        }
    }
}
