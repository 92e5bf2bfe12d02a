package io.dbfs.test.thrasher;

import io.dbfs.test.harness.FaultyHost;
import io.dbfs.test.harness.FlippedBits;
import io.dbfs.test.harness.Shell;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Injects the faults of one round. Used by one thread. */
final class Faults {
    private static final List<FaultKind> KINDS = Stream.of(FaultKind.values())
            .filter(kind -> kind != FaultKind.DAMAGE)
            .toList();
    private static final List<FaultKind> RESTARTS = List.of(FaultKind.KILL, FaultKind.OUTAGE, FaultKind.POWER);

    private final Thrasher run;
    private final Site site;
    private final Round round;
    private final Dice dice;
    private final List<Thread> reloads = new ArrayList<>();
    private final Set<Site.Host> powerless = new HashSet<>();

    Faults(Thrasher run, Round round, Dice dice) {
        this.run = run;
        this.site = run.site();
        this.round = round;
        this.dice = dice;
    }

    /** Sometimes damages chunks on one node. The system must be healthy and idle, so that each has another good replica. */
    void damageChunks() {
        Site.Server node = dice.oneOf(site.runningNodes());
        if (dice.oneIn(4)
                && !round.had(Round.Event.DISK_LOSS)
                && !round.had(Round.Event.SWITCH)
                && site.shape().replicasMin() > 1) {
            round.injected(FaultKind.DAMAGE);
            run.health().expectDamage();
            run.journal()
                    .print("  DAMAGE " + FlippedBits.inChunks(site.file(node.name()), new SplittableRandom(dice.seed()))
                            + " chunks on " + node.name());
        }
    }

    /** Injects up to three overlapping faults, and heals them. The first one is likely to hit the given group. */
    void wave(String group) {
        List<ClientMount> mounts = new ArrayList<>(run.clients().mounts());
        int count = dice.between(1, 3);
        for (int number = 0; number < count; number++) {
            dice.idle(number == 0 ? 1_500 : 0, number == 0 ? 5_000 : 2_000);
            boolean isAimed = number == 0 && !dice.oneIn(3);
            List<Site.Server> members = site.running().stream()
                    .filter(server -> server.group().equals(group))
                    .toList();
            Site.Server server = dice.oneOf(isAimed && !members.isEmpty() ? members : site.running());
            FaultKind kind = dice.oneOf(isAimed && dice.oneIn(2) ? RESTARTS : KINDS);
            if (kind == FaultKind.FULL
                    && (count > 1 || !round.isCalm() || !server.group().equals(Site.MAIN))) {
                round.record(Round.Event.NO_SPACE);
            }
            inject(kind, server, mounts, dice.split());
        }
        // Some faults outlast the lock lease and the time after which a node is declared dead.
        dice.idle(500, dice.oneIn(2) ? 4_000 : 18_000);
        run.tasks().check();
        site.mend();
        round.healedAll();
        run.journal().print("  healed");
        run.tasks().join(reloads);
    }

    /** Cuts the power of all server hosts now, and restarts them. */
    void blackout() {
        inject(FaultKind.BLACKOUT, site.running().get(0), List.of(), dice);
        site.mend();
    }

    private void inject(FaultKind kind, Site.Server server, List<ClientMount> mounts, Dice details) {
        FaultyHost host = server.host().faults();
        Gateway gateway = run.clients().gateway();
        switch (kind) {
            case KILL -> hit(kind, server.name(), () -> host.kill(server.process()));
            case STOP -> hit(kind, server.name(), () -> host.stop(server.process()));
            case PAUSE -> hit(kind, server.name(), () -> host.pause(server.process()));
            case FULL -> hit(kind, server.name(), () -> host.fillDisk(server.process()));
            case DISK -> {
                if (!site.furtherDisks(server).isEmpty()) {
                    String disk = details.oneOf(site.furtherDisks(server));

                    hit(kind, disk, () -> site.failDisk(server, disk));
                }
            }
            case OUTAGE ->
                hit(
                        kind,
                        server.group(),
                        () -> site.group(server.group())
                                .forEach(member -> member.host().faults().kill(member.process())));
            case POWER -> hit(kind, server.host().name(), () -> cutPower(List.of(server.host())));
            case BLACKOUT -> hit(kind, "all server hosts", () -> cutPower(site.serverHosts()));
            case PARTITION -> partition(details.oneIn(3) ? details.oneOf(site.clientHosts()) : server.host(), details);
            case GATEWAY -> hit(kind, "killed", () -> gateway.host().faults().kill(gateway.process()));
            case DAEMON -> hitMount(kind, mounts, details, ClientMount::killDaemon);
            case RELOAD -> hitMount(kind, mounts, details, this::reload);
            case FREEZE ->
                hitMount(kind, mounts, details, mount -> mount.host().faults().pause(mount.process()));
            case CLIENT ->
                hitMount(kind, mounts, details, mount -> {
                    round.crashed(mount);
                    mount.crash();
                });
            case DAMAGE -> throw new IllegalArgumentException("chunks are only damaged before the workload starts");
        }
    }

    private void hit(FaultKind kind, String target, Runnable fault) {
        round.injected(kind);
        run.journal().print("  " + kind + " " + target);
        fault.run();
    }

    /** A mount gets at most one fault in a wave, because its daemon may be changing afterwards. */
    private void hitMount(FaultKind kind, List<ClientMount> unharmed, Dice details, Consumer<ClientMount> fault) {
        ClientMount mount = details.oneOf(run.clients().mounts());
        if (unharmed.remove(mount) && mount.isServed()) {
            round.disconnected(mount.host());
            hit(kind, mount.name(), () -> fault.accept(mount));
        }
    }

    private void reload(ClientMount mount) {
        reloads.add(run.tasks()
                .start(
                        "reload",
                        () -> run.tasks().await(mount.name() + " is reloaded", () -> {
                            Shell.Result result = mount.reload();
                            return result.status() == 0 ? List.of() : List.of(result);
                        })));
    }

    private void cutPower(List<Site.Host> hosts) {
        // A late commit can record a replica that is lost here, which the next audit then counts as missing.
        run.health().expectDamage();
        powerless.addAll(hosts);
        // While other hosts are unreachable or full, the disks of one host can get all replicas of a new chunk.
        if (powerless.size() * site.shape().disksWithChunks() >= site.shape().replicasMin()) {
            round.record(Round.Event.UNCOMMITTED_LOSS);
        }
        hosts.forEach(host -> host.faults().killAll());
        hosts.forEach(host -> host.faults().losePower());
    }

    private void partition(Site.Host host, Dice details) {
        List<Site.Host> all =
                site.hosts().stream().filter(other -> !other.equals(host)).toList();
        List<Site.Host> others = details.oneIn(2) ? all : List.of(details.oneOf(all));
        boolean isMutual = details.oneIn(2);
        round.disconnected(host);
        others.forEach(round::disconnected);
        hit(
                FaultKind.PARTITION,
                host.name()
                        + (isMutual ? " and " : " to ")
                        + others.stream().map(Site.Host::name).toList(),
                () -> others.forEach(other -> {
                    host.faults().cutOff(other.faults());
                    if (isMutual) {
                        other.faults().cutOff(host.faults());
                    }
                }));
    }
}
