package io.dbfs.bench;

import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.test.harness.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.DoubleAccumulator;

/** Kills each leader while a program writes and syncs new files, and reports the longest time that one file took. */
final class FailoverExperiment {
    private static final String SUITE = "pause when a leader is killed";
    /** The number of files that are written before the kill, and again after it. */
    private static final int FILES = 50;

    private static final int FILE_BYTES = 4096;

    private enum Group {
        SUPERNODE,
        CLUSTER
    }

    private FailoverExperiment() {}

    static void run(List<MeasuredSystem> systems, int kills, Report report) throws IOException {
        for (int round = 0; round < kills; round++) {
            for (Group group : Group.values()) {
                for (MeasuredSystem system : Comparison.order(systems, round)) {
                    String name = group.name().toLowerCase(Locale.ROOT);
                    String id = system.name().toLowerCase(Locale.ROOT) + "-" + name + "-leader";
                    String label = system.name() + ": the " + name + "'s leader";
                    BenchSteps.run(
                            label + " is killed",
                            () -> report.latency(SUITE, id, label).add(pauseMillis(system, group)));
                }
            }
        }
    }

    private static double pauseMillis(MeasuredSystem system, Group group) throws IOException {
        system.system.servers().stream().filter(server -> !server.isAlive()).forEach(ServerProcess::start);
        system.awaitHealthy();
        Path directory = Files.createTempDirectory(system.directory(), "failover");
        DoubleAccumulator longest = new DoubleAccumulator(Math::max, 0);
        AtomicLong written = new AtomicLong();
        BenchSteps.Action write = () -> Transfer.upload(directory.resolve("f" + written.get()), FILE_BYTES, FILE_BYTES);
        BenchSteps.whileRepeating(
                () -> {
                    longest.accumulate(Pace.seconds(write));
                    written.incrementAndGet();
                },
                () -> {
                    awaitMore(written);
                    ServerProcess leader = leader(system, group);
                    longest.reset();
                    leader.kill();
                    awaitMore(written);
                });
        for (long file = 0; file < written.get(); file++) {
            Transfer.download(directory.resolve("f" + file), FILE_BYTES, FILE_BYTES);
        }
        return longest.get() * 1000;
    }

    private static void awaitMore(AtomicLong written) throws IOException {
        long wanted = written.get() + FILES;
        MeasuredSystem.await("the writer continues", () -> written.get() >= wanted);
    }

    private static ServerProcess leader(MeasuredSystem system, Group group) throws IOException {
        GetStatusReply status = system.admin.statusFromLeader();
        List<String> leaders = switch (group) {
            case SUPERNODE ->
                status.getSupernodesList().stream()
                        .filter(SupernodeStatus::getLeads)
                        .map(SupernodeStatus::getAddress)
                        .toList();
            case CLUSTER -> List.of(status.getClusters(0).getLeader());
        };
        return system.groupMembers().stream()
                .filter(server -> leaders.contains(server.api()))
                .findFirst()
                .orElseThrow(() -> new IOException("there is no leader to kill; repeat the run on an idle host"))
                .process();
    }
}
