package io.dbfs.names.lease;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Events in simulated time, in an order that the seed decides. Messages are late, overtake each other, and get lost. */
final class Simulation {
    private static final int NOTES_MAX = 40;
    private static final int LOST_PERCENT = 2;
    private static final int LATE_PERCENT = 3;
    private static final int DELAY_MILLIS_MAX = 5;
    private static final int LATE_MILLIS_MAX = 900;
    private static final int CHECK_MILLIS = 500;

    final SplittableRandom random;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Set<Integer> cutOff = new HashSet<>();
    private long millis;
    private final Deque<Supplier<String>> notes = new ArrayDeque<>();
    private boolean reliable;

    private record Event(long millis, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return millis != other.millis ? Long.compare(millis, other.millis) : Long.compare(order, other.order);
        }
    }

    Simulation(long seed) {
        random = new SplittableRandom(seed);
    }

    long millis() {
        return millis;
    }

    long nanos() {
        return millis * 1_000_000;
    }

    void after(long delayMillis, Runnable action) {
        // Events of the same moment happen in any order.
        events.add(new Event(millis + delayMillis, random.nextLong(), action));
    }

    /** A message between a host and the supernode, in either direction. */
    void send(int host, Runnable delivery) {
        if (!reliable && (cutOff.contains(host) || random.nextInt(100) < LOST_PERCENT)) {
            return;
        }
        boolean late = !reliable && random.nextInt(100) < LATE_PERCENT;
        after(random.nextInt(late ? LATE_MILLIS_MAX : DELAY_MILLIS_MAX), () -> {
            if (reliable || !cutOff.contains(host)) {
                delivery.run();
            }
        });
    }

    void cutOff(int host, long forMillis) {
        cutOff.add(host);
        after(forMillis, () -> cutOff.remove(host));
    }

    /** Something that a reader of a failure wants to know. */
    void note(Supplier<String> what) {
        if (notes.size() == NOTES_MAX) {
            notes.removeFirst();
        }
        long at = millis;
        notes.add(() -> at + " ms " + what.get().replaceAll("\\s+", " "));
    }

    /** The latest notes, one in a line. */
    String story() {
        return notes.stream().map(Supplier::get).collect(Collectors.joining("\n"));
    }

    /** From now on every message arrives soon. */
    void heal() {
        reliable = true;
    }

    /** Lets everything happen until the condition holds, which is checked now and then, or this time is over. */
    void runUntil(BooleanSupplier condition, long withinMillis) {
        for (long end = millis + withinMillis; millis < end && !condition.getAsBoolean(); ) {
            long check = millis + CHECK_MILLIS;
            while (!events.isEmpty() && events.peek().millis <= check) {
                Event next = events.remove();
                millis = next.millis;
                next.action.run();
            }
            millis = check;
        }
    }

    boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    boolean isHealed() {
        return reliable;
    }
}
