package io.dbfs.test.thrasher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.ExitCode;
import io.dbfs.test.harness.DbfsCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes the system back in time, by the procedures in the manual. */
record RestoreActions(Thrasher run, Dice dice) {
    void restoreBackup() {
        List<Snapshots.Snapshot> older = run.snapshots().kept();
        Path backup = run.site().file("backup" + Long.toHexString(dice.seed()));
        String snapshot = dice.oneIn(3) ? "" : " --keep-snapshot 0";
        List<Capture> attempts = new ArrayList<>();
        run.thrash("backup", Site.SUPERNODE, Set.of(), round -> {
            dice.idle(1_000, 5_000);
            run.tasks().await("a backup succeeds", () -> {
                attempts.add(0, new Capture(run.workspaces()));
                DbfsCommand.Result result = run.admin().attempt("backup create " + backup + snapshot);
                return result.status() == 0 ? List.of() : List.of(result);
            });
            attempts.get(0).complete(Workspace.Loss.UNSYNCED);
        });
        attempts.get(0).seal();
        run.checks().all();
        for (int left = dice.between(1, 2); left > 0; left--) {
            run.snapshots().abandon(kept -> !older.contains(kept));
            restore(backup);
            replaceAffectedFiles(attempts.get(0));
            run.round(Action.RESTORE.label(), Site.MAIN, Set.of(), round -> dice.idle(5_000, 10_000));
        }
    }

    private void restore(Path backup) {
        Site site = run.site();
        run.journal().print("restoring the backup");
        run.feed().stop();
        run.clients().stop();
        List<Site.Server> servers = site.running();
        servers.forEach(site::stop);
        for (Site.Server server : servers) {
            run.admin()
                    .require("backup restore " + backup + " " + site.configuration(server) + " --replace"
                            + (site.isEncrypted() ? " --recovery-key-file " + site.recoveryKey() : ""));
        }
        servers.forEach(site::start);
        run.health().awaitServers();
        run.clients().start();
    }

    /** Every file must be as it was during the backup, unless the system lists it as affected. */
    private void replaceAffectedFiles(Capture backup) {
        List<String> affected = Stream.of(run.admin()
                        .runUntil("status --lost -0", result -> result.status() <= 1)
                        .split("\0"))
                .filter(path -> !path.isEmpty())
                .toList();
        run.journal().print(affected.size() + " files are affected");
        run.routine().forgetQuotas();
        run.routine().relaxQuotas();
        run.locks().forget();
        ClientMount mount = run.clients().fresh();
        run.withProgram("check of the restore", program -> {
            for (Workspace workspace : run.workspaces()) {
                Set<String> lost = affected.stream()
                        .filter(path -> path.startsWith(workspace.path() + "/"))
                        .map(path -> path.substring(workspace.path().length() + 1))
                        .collect(Collectors.toSet());
                Tree tree = backup.of(workspace)
                        .match(
                                workspace.path() + " after the restore",
                                program.scan(mount.at(workspace.path()), lost),
                                lost);
                for (String path : lost) {
                    tree = tree.without(path);
                }
                workspace.reset(tree);
            }
            affected.forEach(path -> program.call("unlink", mount.at(path)));
            program.call("sync", mount.at("/"));
        });
        run.snapshots().deleteScheduled();
        run.snapshots().tidy();
        run.health().awaitMirror();
        run.mirror().discardRetained();
        run.admin().run("rollback accept --yes");
        DbfsCommand.Result repair = run.admin().attempt("fsck --repair");
        assertTrue(repair.status() <= ExitCode.FAILED, repair::toString);
        run.checks().all();
    }

    /** Nothing may be lost if the newer disks are put back. */
    void rollBackSupernode() {
        restartSupernode(run.site().disks()::copy);
        run.round(
                Action.ROLLBACK.label(),
                Site.SUPERNODE,
                Set.of(Round.Event.MAINTENANCE),
                round -> dice.idle(5_000, 10_000));
        assertEquals(0, run.snapshots().take().status(), "the status of dbfs snapshot create");
        run.clients().stop();
        run.journal().print("starting the supernode on older disks");
        restartSupernode(run.site().disks()::exchangeWithCopy);
        run.admin().runUntil("health", result -> result.out().contains("ROLLBACK_SUSPECTED"));
        dice.idle(3_000, 10_000);
        run.journal().print("putting the newer disks back");
        restartSupernode(run.site().disks()::exchangeWithCopy);
        run.admin().run("rollback accept --yes");
        run.checks().all();
    }

    private void restartSupernode(Consumer<String> changeDisk) {
        List<Site.Server> processes = run.site().group(Site.SUPERNODE);
        processes.forEach(run.site()::stop);
        processes.forEach(process -> changeDisk.accept(process.name()));
        processes.forEach(run.site()::start);
        run.health().awaitServers();
    }
}
