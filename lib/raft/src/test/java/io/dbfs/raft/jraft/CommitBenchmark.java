package io.dbfs.raft.jraft;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.memory.BytesMachine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/**
 * Latency and rate of commits and reads of three replicas in one process. Run by hand:
 * {@code java -cp ... io.dbfs.raft.jraft.CommitBenchmark [directory]}.
 */
final class CommitBenchmark {
    private static final int COMMAND_BYTES = 200;
    private static final int ROUNDS = 3;
    private static final int SERIAL = 3000;
    private static final int PIPELINED = 60_000;
    private static final int WINDOW = 512;
    private static final int READS = 20_000;

    private long sequence;

    private CommitBenchmark() {}

    /** Uses a temporary directory below the given one, or else below the working directory. */
    public static void main(String[] arguments) throws IOException {
        Path parent = Path.of(arguments.length > 0 ? arguments[0] : ".");
        Path root = Files.createTempDirectory(parent, "commit-benchmark");
        StateMachine machine = new BytesMachine((state, command) -> {
            byte[] key = command.substring(0, Long.BYTES + 1).toByteArray();
            key[0] = 1;
            state.get(key);
            state.put(key, command.toByteArray());
            return ByteString.copyFrom(key);
        });
        try (TestReplicas replicas = new TestReplicas(root, 3, machine, ReadMode.LEASE, Duration.ofSeconds(3))) {
            for (int round = 0; round < ROUNDS; round++) {
                new CommitBenchmark().round(replicas.group(replicas.awaitLeader()), round);
            }
        }
    }

    private void round(ReplicatedGroup leader, int round) {
        report("serial commit", serial(() -> leader.propose(next(round)).join(), SERIAL));
        long start = System.nanoTime();
        pipelined(leader, round);
        double seconds = (System.nanoTime() - start) / 1e9;
        System.out.printf("pipelined: %.0f commits/s%n", PIPELINED / seconds);
        report("lease read", serial(() -> leader.readBarrier().join(), READS));
    }

    private void pipelined(ReplicatedGroup leader, int round) {
        Semaphore window = new Semaphore(WINDOW);
        for (int i = 0; i < PIPELINED; i++) {
            window.acquireUninterruptibly();
            CompletableFuture<BytesValue> unused =
                    leader.propose(next(round)).whenComplete((outcome, failure) -> window.release());
        }
        window.acquireUninterruptibly(WINDOW);
    }

    private Proposal<BytesValue> next(int round) {
        sequence++;
        byte[] command = Arrays.copyOf("command".getBytes(UTF_8), COMMAND_BYTES);
        ByteBuffer.wrap(command).putLong(1, sequence % 10_000);
        return new Proposal<>(
                round + 1,
                sequence,
                Math.max(1, sequence - WINDOW),
                new MessageCommand<>(BytesValue.of(ByteString.copyFrom(command)), BytesValue.getDefaultInstance()));
    }

    private static long[] serial(Runnable operation, int count) {
        long[] nanos = new long[count];
        for (int i = 0; i < count; i++) {
            long start = System.nanoTime();
            operation.run();
            nanos[i] = System.nanoTime() - start;
        }
        Arrays.sort(nanos);
        return nanos;
    }

    private static void report(String what, long[] sorted) {
        System.out.printf(
                "%s: p50 %.3f ms, p99 %.3f ms%n",
                what, sorted[sorted.length / 2] / 1e6, sorted[sorted.length * 99 / 100] / 1e6);
    }
}
