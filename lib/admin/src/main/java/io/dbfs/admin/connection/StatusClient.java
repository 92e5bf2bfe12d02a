package io.dbfs.admin.connection;

import com.google.common.util.concurrent.ListenableFuture;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Refusals;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.GetStatusRequest;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.rpc.Channels;
import io.grpc.Status;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Queries the status of every supernode: the leader has the whole system's, and each has its own replica's. Supernodes without
 * leadership are polled until one is the leader. Used by one thread.
 */
final class StatusClient {
    private static final long PAUSE_MILLIS = 200;
    /** Timeout for the other supernodes after the leader has answered. */
    private static final long OTHERS_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final BiFunction<String, Duration, ListenableFuture<GetStatusReply>> calls;
    private final LongSupplier nanoTime;
    private final Map<String, GetStatusReply> replies = new LinkedHashMap<>();
    private final Map<String, Status> failures = new LinkedHashMap<>();
    private final Set<String> contacted = new LinkedHashSet<>();

    /** Replies and expired pauses: at most one for each supernode. */
    private final BlockingQueue<Runnable> events = new LinkedBlockingQueue<>();

    private long endNanos;
    private boolean replied;

    /**
     * @param calls sends the request to an address, with a timeout
     * @param nanoTime a monotonic clock
     */
    StatusClient(BiFunction<String, Duration, ListenableFuture<GetStatusReply>> calls, LongSupplier nanoTime) {
        this.calls = calls;
        this.nanoTime = nanoTime;
    }

    /**
     * The system's status from its leader; without a leader the last known state, with a refusal.
     *
     * @param timeout how long to wait for a leader; twice as long for the first reply of any supernode
     * @throws CommandFailure if no supernode can be reached, naming each
     */
    static GetStatusReply ask(Channels channels, List<String> supernodes, Duration timeout) {
        return new StatusClient(
                        (address, maxWait) -> RegistryGrpc.newFutureStub(channels.control(address))
                                .withDeadlineAfter(maxWait.toNanos(), TimeUnit.NANOSECONDS)
                                .getStatus(GetStatusRequest.getDefaultInstance()),
                        System::nanoTime)
                .ask(supernodes, timeout);
    }

    GetStatusReply ask(List<String> supernodes, Duration timeout) {
        // On a busy host, loading the classes for the first call takes seconds, which must not count as waiting.
        endNanos = nanoTime.getAsLong() + 2 * timeout.toNanos();
        supernodes.forEach(this::discover);
        try {
            while (!isSettled()) {
                Runnable event = events.poll(endNanos - nanoTime.getAsLong(), TimeUnit.NANOSECONDS);
                if (event == null) {
                    break;
                }
                if (!replied) {
                    replied = true;
                    endNanos = Math.min(endNanos, nanoTime.getAsLong() + timeout.toNanos());
                }
                event.run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (replies.isEmpty()) {
            throw CommandFailure.unavailable(unreachableMessage());
        }
        Set<String> withoutReply = new LinkedHashSet<>(contacted);
        withoutReply.removeAll(replies.keySet());
        return StatusMerge.of(replies, withoutReply);
    }

    private String unreachableMessage() {
        String others = contacted.stream()
                .filter(address -> failure(address) == Status.Code.UNIMPLEMENTED)
                .collect(Collectors.joining(", "));
        if (!others.isEmpty()) {
            return "not a supernode: " + others + "; specify the API address (host:port) of a supernode";
        }
        for (Map.Entry<String, Status> failure : failures.entrySet()) {
            Status status = failure.getValue();
            if (status.getCode() == Status.Code.PERMISSION_DENIED) {
                return "permission denied by the supernode at " + failure.getKey() + ": " + status.getDescription();
            }
        }
        String each = contacted.stream()
                .map(address -> address + " (" + failure(address) + ")")
                .collect(Collectors.joining(", "));
        return contacted.stream().anyMatch(address -> failure(address) == Status.Code.UNAVAILABLE)
                ? "supernode cannot be reached: " + each + "; check that it is running and that the address is correct"
                : "no supernode responded in time: " + each + "; use --timeout TIME to wait longer";
    }

    private Status.Code failure(String address) {
        return failures.getOrDefault(address, Status.DEADLINE_EXCEEDED).getCode();
    }

    /** Whether every contacted supernode has replied or failed, and the leader is among them, or none can be reached. */
    private boolean isSettled() {
        boolean allAnswered = replies.size() + failures.size() == contacted.size();
        return allAnswered && (replies.isEmpty() || replies.values().stream().anyMatch(StatusClient::isWhole));
    }

    private static boolean isWhole(GetStatusReply reply) {
        return !Refusals.refused(reply.getRefusal()) && !reply.getPartial();
    }

    private void discover(String address) {
        if (contacted.add(address)) {
            call(address);
        }
    }

    private void call(String address) {
        long left = Math.max(1, endNanos - nanoTime.getAsLong());
        ListenableFuture<GetStatusReply> answer = calls.apply(address, Duration.ofNanos(left));
        answer.addListener(() -> events.add(() -> answered(address, answer)), Runnable::run);
    }

    /** After a timeout, an earlier reply of this supernode still counts. */
    private void failed(String address, Status status) {
        if (status.getCode() != Status.Code.DEADLINE_EXCEEDED) {
            replies.remove(address);
        }
        if (!replies.containsKey(address)) {
            failures.put(address, status);
        }
    }

    private void answered(String address, ListenableFuture<GetStatusReply> answer) {
        try {
            GetStatusReply reply = answer.get();
            failures.remove(address);
            replies.put(address, reply);
            reply.getSupernodesList().forEach(supernode -> discover(supernode.getAddress()));
            if (isWhole(reply)) {
                endNanos = Math.min(endNanos, nanoTime.getAsLong() + OTHERS_NANOS);
                return;
            }
        } catch (ExecutionException e) {
            failed(address, Status.fromThrowable(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, events::add)
                .execute(() -> call(address));
    }
}
