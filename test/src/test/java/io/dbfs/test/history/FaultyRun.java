package io.dbfs.test.history;

import io.dbfs.test.disk.DiskState;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.FaultyHost;
import io.dbfs.test.harness.FlippedBits;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.history.FaultySystem.Recorder;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The recording of one history on a {@link FaultySystem}. Prints each fault. Used by one thread. */
final class FaultyRun {
    private static final int FAULTS_AT_ONCE_MAX = 3;
    private static final Duration BETWEEN_FAULTS_MAX = Duration.ofSeconds(1);
    private static final Duration FAULT_MAX = Duration.ofSeconds(8);
    private static final Duration CALM_MAX = Duration.ofSeconds(8);
    private static final int CALM_CALLS_MIN = 30;
    private static final long RECORDED_BYTES_PER_CALL = 150;
    private static final List<Duration> CLOCK_OFFSETS = List.of(
            Duration.ZERO, Duration.ofSeconds(10), Duration.ofMinutes(5), Duration.ofHours(3), Duration.ofDays(400));

    private final FaultySystem system;
    private final long seed;
    private final SplittableRandom random;
    private final List<Recorder> recorders;

    /** Starts the programs, and returns when they make calls. */
    FaultyRun(FaultySystem system, long seed, int mounts) throws IOException {
        this.system = system;
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        this.recorders = system.recorders(mounts);
        for (Recorder recorder : recorders) {
            recorder.files().assign(RecorderFiles.RANDOM_CALLS, directory(), List.of(Long.toString(random.nextLong())));
        }
        system.mend();
        system.await("the programs begin", () -> calls() >= CALM_CALLS_MIN);
    }

    /** Rounds of random faults that overlap, at least one. Between two rounds the system has to answer calls. */
    void injectFaults(Duration duration) throws IOException {
        long end = System.nanoTime() + duration.toNanos();
        do {
            for (int left = 1 + random.nextInt(FAULTS_AT_ONCE_MAX); left > 0; left--) {
                inject(Fault.random(random));
                Await.timePassesUntil(Math.min(end, within(left > 1 ? BETWEEN_FAULTS_MAX : FAULT_MAX)));
            }
            system.mend();
            long next = calls() + CALM_CALLS_MIN;
            system.await("the programs go on", () -> calls() >= next || System.nanoTime() >= end);
            Await.timePassesUntil(Math.min(end, within(CALM_MAX)));
        } while (System.nanoTime() < end);
    }

    /** A random moment from now on. */
    private long within(Duration limit) {
        return System.nanoTime() + random.nextLong(limit.toNanos());
    }

    /** About how many calls have been made. */
    long calls() {
        return recorders.stream()
                        .mapToLong(recorder -> recorder.files().recordedBytes())
                        .sum()
                / RECORDED_BYTES_PER_CALL;
    }

    void inject(Fault fault) throws IOException {
        FaultyHost host = oneOf(system.hosts());
        ServerProcess server = oneOf(host.servers());
        Recorder recorder = oneOf(recorders);
        long start = System.nanoTime();
        String target = switch (fault) {
            case KILL_SERVER -> hit(server, host::kill);
            case STOP_SERVER -> hit(server, host::stop);
            case PAUSE_SERVER -> hit(server, host::pause);
            case KILL_MOUNT -> hit(recorder.process(), recorder.host()::kill);
            case PAUSE_MOUNT -> hit(recorder.process(), recorder.host()::pause);
            case KILL_ALL -> hit(system.hosts(), FaultyHost::killAll);
            case POWER_LOSS -> hit(List.of(host), FaultyHost::losePower);
            case POWER_LOSS_OF_ALL -> {
                system.hosts().forEach(FaultyHost::killAll);
                yield hit(system.hosts(), FaultyHost::losePower);
            }
            case PARTITION, ONE_WAY_PARTITION -> partition(host, fault == Fault.PARTITION);
            case SLOW_DISK -> hit(server, each -> host.impair(each, DiskState.SLOW));
            case FULL_DISK -> hit(server, each -> host.impair(each, DiskState.FULL));
            case BROKEN_DISK -> hit(server, each -> host.impair(each, DiskState.BROKEN));
            case CLOCK_JUMP -> jump(host);
            case FLIPPED_BITS -> FlippedBits.inChunks(system.decayingDisk(), random.split()) + " chunks";
        };
        System.out.println("seed " + seed + ": " + fault + " " + target + " at " + start + " ns, " + Instant.now());
    }

    private static String hit(ServerProcess process, Consumer<ServerProcess> fault) {
        fault.accept(process);
        return process.name();
    }

    private String hit(List<FaultyHost> hosts, Consumer<FaultyHost> fault) {
        hosts.forEach(fault);
        return hosts.stream().map(this::name).collect(Collectors.joining(","));
    }

    /** Cuts a host off from one other host or from all. */
    private String partition(FaultyHost host, boolean bothWays) {
        List<FaultyHost> others = new ArrayList<>(system.hosts());
        others.remove(host);
        boolean outwards = random.nextBoolean();
        String direction = outwards ? " to " : " from ";
        return name(host)
                + direction
                + hit(random.nextBoolean() ? others : List.of(oneOf(others)), other -> {
                    if (bothWays || outwards) {
                        host.cutOff(other);
                    }
                    if (bothWays || !outwards) {
                        other.cutOff(host);
                    }
                });
    }

    private String jump(FaultyHost host) throws IOException {
        List<Duration> offsets =
                CLOCK_OFFSETS.stream().filter(system::toleratesClockOffset).toList();
        long seconds = oneOf(offsets).toSeconds() * (random.nextBoolean() ? 1 : -1);
        host.clock().setOffset(seconds);
        return name(host) + " to an offset of " + seconds + " s";
    }

    /** Ends faults and programs, reads everything, and returns the history. */
    List<RecordedCall> finish() throws IOException {
        system.mend();
        for (Recorder recorder : recorders) {
            recorder.files().requestStop();
        }
        CallRecords records = new CallRecords();
        for (Recorder recorder : recorders) {
            collect(recorder, records);
        }
        Recorder reader = oneOf(recorders);
        reader.files().assign(RecorderFiles.FINAL_READS, directory(), records.journalsAndPaths());
        collect(reader, records);
        return records.history();
    }

    private void collect(Recorder recorder, CallRecords records) throws IOException {
        system.await(
                recorder.process().name() + " ends its task",
                () -> !recorder.files().hasTask());
        recorder.files().records().forEach(records);
    }

    private String directory() {
        return "history-" + seed;
    }

    private String name(FaultyHost host) {
        return "host" + system.hosts().indexOf(host);
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
