package io.dbfs.test.thrasher;

import io.dbfs.common.ExitCode;
import io.dbfs.test.harness.DbfsCommand;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Short administrative commands, which run one after the other in every round, beside its {@link Action}. */
final class RoutineCommands {
    private static final List<String> DISK_POLICIES =
            List.of(" --class default", " --class ssd", " --class hdd", " --class ssd --move-to hdd --after 10s");

    private final Thrasher run;
    private final Map<Workspace, Long> lowestQuotas = new ConcurrentHashMap<>();

    RoutineCommands(Thrasher run) {
        this.run = run;
    }

    /** Returns the lowest limit that may have applied in this round. */
    long lowestQuota(Workspace workspace) {
        return lowestQuotas.getOrDefault(workspace, Long.MAX_VALUE);
    }

    /** Raises the limits beyond what any workspace needs. */
    void relaxQuotas() {
        lowestQuotas.keySet().forEach(workspace -> run.admin().run("quota set " + workspace.path() + " --bytes 1G"));
        lowestQuotas.clear();
    }

    /** Notes that a restore may have brought back any earlier limit. */
    void forgetQuotas() {
        run.workspaces().forEach(workspace -> lowestQuotas.put(workspace, 0L));
    }

    void work(Round round, Dice dice) {
        while (!round.isOver()) {
            runOne(round, dice.split());
            dice.idle(200, 2_000);
        }
    }

    private void runOne(Round round, Dice dice) {
        Workspace workspace = dice.oneOf(run.workspaces());
        Site.Server node = dice.oneOf(run.site().runningNodes());
        int replicas = dice.between(
                run.site().shape().replicasMin(), run.site().shape().replicasMax());
        switch (dice.between(0, 17)) {
            case 0 -> {
                long limit = 1 + workspace.current().bytes() * dice.between(80, 200) / 100;
                lowestQuotas.merge(workspace, limit, Math::min);
                command(round, "quota set", " " + workspace.path() + " --bytes " + limit);
            }
            case 1, 2 ->
                command(
                        round,
                        "policy set",
                        " " + workspace.path() + " --yes --replicas " + (dice.oneIn(3) ? "default" : replicas)
                                + (dice.oneIn(4) ? "" : " --recursive"));
            case 3 -> command(round, "cluster set", " " + node.group() + " --yes --replicas " + Math.max(2, replicas));
            case 4 -> command(round, "gc", "");
            case 5 -> command(round, "scrub start", "");
            case 6 -> command(round, "snapshot schedule", dice.oneIn(3) ? " --off" : " --yes --minutely 1");
            case 7 -> command(round, "node maintenance", " " + node.name() + " --for 5s");
            case 8 -> attempt(round, "fsck --repair", () -> run.checks().fsck(" --repair"));
            case 9 -> command(round, "policy set", " " + workspace.path() + dice.oneOf(DISK_POLICIES) + " --recursive");
            case 10 -> command(round, "cluster set", " " + node.group() + dice.oneOf(DISK_POLICIES));
            case 11, 12 -> setErasure(round, "policy set", " " + workspace.path() + " --recursive", dice);
            case 13 -> setErasure(round, "cluster set", " " + node.group(), dice);
            default -> {
                if (run.snapshots().isFull()) {
                    attempt(round, "snapshot delete", () -> run.snapshots().deleteOne(dice));
                } else {
                    attempt(round, "snapshot create", run.snapshots()::take);
                }
            }
        }
    }

    /** A small cluster may refuse the shape. */
    private void setErasure(Round round, String name, String subject, Dice dice) {
        String policy = dice.oneIn(4)
                ? dice.oneOf(List.of("off", "default"))
                : dice.oneOf(run.site().shape().erasureShapes()) + " --after " + dice.between(1, 3) + "s";
        attempt(round, name + " --erasure", () -> {
            DbfsCommand.Result result = run.admin().attempt(name + subject + " --yes --erasure " + policy);
            if (!result.err().contains("cannot place")) {
                return result;
            }
            run.journal().countStep("erasure shapes refused");
            return new DbfsCommand.Result(0, "", "");
        });
    }

    private void command(Round round, String name, String arguments) {
        attempt(round, name, () -> run.admin().attempt(name + arguments));
    }

    private void attempt(Round round, String name, Supplier<DbfsCommand.Result> command) {
        Supplier<Set<FaultKind>> faults = round.watchFaults();
        DbfsCommand.Result result = command.get();
        run.journal().countAction(name, faults.get());
        if (result.status() == ExitCode.USAGE || (result.status() != 0 && round.isCalm())) {
            run.journal().report("dbfs " + name + " failed: " + result);
        }
    }
}
