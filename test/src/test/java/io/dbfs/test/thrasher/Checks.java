package io.dbfs.test.thrasher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.dbfs.common.ExitCode;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks after a round, when the faults have healed and the workload has stopped. */
final class Checks {
    private static final String OBJECT = Workspace.PARENT + "/object";
    private static final String BUGS =
            "(NullPointer|OutOfBounds|ClassCast|ConcurrentModification|NoSuchElement)Exception"
                    + "|(Assertion|OutOfMemory|StackOverflow)Error"
                    // A chunk ID was issued twice. The writer retries with another one, so no call fails.
                    + "|upload of chunk .* already exists";

    private final Thrasher run;
    private String etag = "";

    Checks(Thrasher run) {
        this.run = run;
    }

    /** Stores an S3 object that never changes. */
    void storeObject() {
        etag = run.clients()
                .gateway()
                .s3("PUT", OBJECT, ByteString.copyFromUtf8("unchanged"))
                .etag();
    }

    void all() {
        contents();
        run.health().awaitRecovery();
        run.health().scrub();
        run.tasks().await("no file has hidden links", this::hiddenLinks);
        fsck();
        run.tasks().await("du and the quotas equal a traversal", this::wrongUsage);
        run.health().awaitNoFindings();
        logs();

        run.journal()
                .print("  checked, with "
                        + Admin.objects(run.admin().object("status").get("clusters")).stream()
                                .flatMap(cluster -> Admin.objects(cluster.get("encoded")).stream())
                                .mapToLong(group -> group.get("chunks").getAsLong())
                                .sum()
                        + " encoded chunks");
    }

    /** Compares the files and snapshots with the model, which then continues from what was found. */
    void contents() {
        run.health().awaitServers();
        run.clients().start();
        run.snapshots().tidy();
        run.routine().relaxQuotas();
        ClientMount fresh = run.clients().fresh();
        run.withProgram("check of the contents", program -> {
            run.clients().mounts().forEach(mount -> flush(program, mount));
            run.snapshots().verify(program, fresh);
            for (Workspace workspace : run.workspaces()) {
                workspace.reset(workspace
                        .now(workspace.loss())
                        .match(workspace.path(), program.scan(fresh.at(workspace.path()), Set.of()), Set.of()));
                for (ClientMount mount : run.clients().mounts()) {
                    String path = mount.at(workspace.path());
                    workspace.now(Workspace.Loss.NONE).match(path, program.scan(path, Set.of()), Set.of());
                }
            }
        });
        run.withProgram("check that the locks are free", program -> run.locks().check(program, fresh));
        String current =
                run.clients().gateway().s3("GET", OBJECT, ByteString.EMPTY).etag();
        if (!current.equals(etag)) {
            run.journal().report("the ETag of an unchanged object is " + current + " (expected: " + etag + ")");
            etag = current;
        }
        run.feed().check(fresh);
        fresh.unmount();
    }

    /** Commits the data that a mount has kept after an error, and collects the errors that it has yet to report. */
    private void flush(Program program, ClientMount mount) {
        Stream.concat(
                        Stream.of(Locks.DIRECTORY),
                        run.workspaces().stream()
                                .filter(workspace -> workspace.loss() != Workspace.Loss.NONE)
                                .map(Workspace::path))
                .forEach(path -> run.tasks().await(mount.at(path) + " is synced", () -> {
                    try {
                        program.call("sync_each", mount.at(path));
                        return List.of();
                    } catch (CallFailure failure) {
                        return List.of(failure);
                    }
                }));
    }

    /** Confirms the files that a failover has left empty, so that {@code dbfs fsck} no longer lists them. */
    void touchEmptyFiles() {
        Shell.run(
                Path.of(run.clients().mounts().get(0).at(Workspace.PARENT)), "find . -type f -empty -exec touch {} +");
    }

    private void fsck() {
        DbfsCommand.Result result = fsck("");
        if (result.status() != 0) {
            run.journal().report("dbfs fsck: " + result.out() + result.err());
        }
    }

    /** Runs {@code dbfs fsck}. It counts as successful if it only names snapshots that the other side of the mirror has. */
    DbfsCommand.Result fsck(String options) {
        DbfsCommand.Result result = run.admin().attempt("fsck --json" + options);
        boolean isClean = !result.out().isBlank()
                && Admin.objects(JsonParser.parseString(result.out())
                                .getAsJsonObject()
                                .get("inconsistencies"))
                        .stream()
                        .allMatch(found -> Admin.text(found, "problem").contains("serves again with its data"));
        return new DbfsCommand.Result(isClean ? 0 : ExitCode.FAILED, result.out(), result.err());
    }

    private List<String> hiddenLinks() {
        return Shell.run(
                        Path.of(run.clients().mounts().get(0).at(Workspace.PARENT)),
                        "find . -type f -printf '%n links of inode %i\\n' | sort | uniq -c | awk '$1 != $2'")
                .lines()
                .toList();
    }

    private List<String> wrongUsage() {
        List<String> wrong = new ArrayList<>();
        List<JsonObject> quotas = run.admin().list("quota list");
        List<JsonObject> totals = run.admin().list("du --depth 1 " + Workspace.PARENT);
        for (JsonObject scanned : run.admin().list("du --scan --depth 1 " + Workspace.PARENT)) {
            if (!totals.contains(scanned)) {
                wrong.add("a traversal finds " + scanned + ", and du " + totals);
            }
            quotas.stream()
                    .filter(quota -> Admin.text(quota, "path").equals(Admin.text(scanned, "path"))
                            && !Admin.text(quota, "used_bytes").equals(Admin.text(scanned, "allocated_bytes")))
                    .forEach(quota -> wrong.add("a traversal finds " + scanned + ", and the quota " + quota));
        }
        return wrong;
    }

    /** Deletes everything, and waits until no chunk is left on any disk. */
    void nothingLeaks() {
        run.journal().print("deleting everything");
        run.feed().stop();
        run.snapshots().abandon(snapshot -> true);
        run.snapshots().deleteScheduled();
        run.snapshots().tidy();
        Shell.run(
                Path.of(run.clients().mounts().get(0).at("/")),
                "rm -r ." + Workspace.PARENT + " ." + Locks.DIRECTORY + "; sync .");
        String disks = run.site().runningNodes().stream().map(Site.Server::name).collect(Collectors.joining(" "));
        run.tasks()
                .await(
                        "all chunks are deleted",
                        () -> Shell.run(
                                        run.site().file(""),
                                        "find " + disks
                                                + " -ignore_readdir_race -name raft -prune -o -name '*.chunk' -print")
                                .lines()
                                .limit(10)
                                .toList());
        fsck();
    }

    /** Searches the logs for messages that only a programming error can cause. */
    void logs() {
        assertEquals(
                "",
                Shell.run(run.site().file(""), "grep -E -m 3 -B 1 -A 3 '" + BUGS + "' *.log || test $? = 1"),
                "signs of bugs in the logs");
    }
}
