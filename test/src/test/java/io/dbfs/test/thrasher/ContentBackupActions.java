package io.dbfs.test.thrasher;

import io.dbfs.cli.Dbfs;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.ResticKey;
import io.dbfs.test.harness.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Backs the contents up and restores them under faults. All such actions of a run share one repository, so their backups are incremental. */
record ContentBackupActions(Thrasher run, Dice dice) {
    private static final String RESTORED = "/restored";
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    void backUpAndRestore() {
        Path password = run.site().write("backup-password", "thrasher");
        repeat("backup target add vault " + run.site().file("vault") + " --password-file " + password + " --path "
                + Workspace.PARENT + " --every off --keep-last 1");
        ResticKey.weaken(run.site().file("vault"), password);
        repeat("backup run vault");
        List<Capture> attempts = new ArrayList<>();
        run.thrash(Action.CONTENT_BACKUP.label(), dice.oneOf(List.of(Site.SUPERNODE, Site.MAIN)), Set.of(), round -> {
            dice.idle(1_000, 5_000);
            sometimesKill("backup run vault");
            run.tasks().await("a content backup succeeds", () -> {
                attempts.add(0, new Capture(run.workspaces()));
                Shell.Result result = attempt("", "backup run vault");
                attempts.get(0)
                        .complete(
                                result.output().contains("buffered changes")
                                        ? Workspace.Loss.UNSYNCED
                                        : Workspace.Loss.NONE);
                return result.status() == 0 ? List.of() : List.of(result);
            });
        });
        attempts.get(0).seal();
        run.checks().all();

        String restore = "backup contents restore vault --path " + Workspace.PARENT + " --to " + RESTORED;
        run.thrash("content-restore", Site.MAIN, Set.of(), round -> {
            sometimesKill(restore);
            repeat(restore);
        });
        run.checks().contents();
        compare(attempts.get(0));
        run.admin().run("backup target remove vault --yes");
        run.checks().all();
    }

    private void compare(Capture backup) {
        run.clients().start();
        ClientMount mount = run.clients().fresh();
        run.withProgram("check of the restored contents", program -> {
            for (Workspace workspace : run.workspaces()) {
                String path = RESTORED + "/" + workspace.name();
                backup.verify(path, workspace, program.scan(mount.at(path), Set.of()));
            }
        });
        Shell.run(Path.of(mount.at("/")), "fails compgen -G '.dbfs-restore-*'; rm -r ." + RESTORED + "; sync .");
        mount.unmount();
    }

    private void sometimesKill(String command) {
        if (dice.oneIn(3)) {
            attempt("timeout -s " + dice.oneOf(List.of("KILL", "TERM")) + " " + dice.between(5, 40), command);
        }
    }

    /** An attempt that was killed or has timed out may have had its effect. */
    private void repeat(String command) {
        run.tasks().await("dbfs " + command + " succeeds", () -> {
            Shell.Result result = attempt("", command);
            return result.status() == 0 || result.output().contains("already exists") ? List.of() : List.of(result);
        });
    }

    private Shell.Result attempt(String wrapper, String command) {
        Shell.Result result = Shell.tryRun(
                run.site().file(""),
                TIMEOUT,
                "DBFS_SECURITY=%s DBFS_RUN=run RESTIC_CACHE_DIR=$PWD/cache %s '%s' %s %s --supernodes %s"
                        .formatted(
                                run.site().clientHosts().get(0).security().path(),
                                wrapper,
                                String.join("' '", DbfsCommand.jvm()),
                                Dbfs.class.getName(),
                                command,
                                Site.SUPERNODES));
        run.journal().trace(wrapper + " dbfs " + command + ": " + result);
        if (result.output().contains("internal error")) {
            run.journal().report("dbfs " + command + ": " + result.output());
        }
        return result;
    }
}
