package io.dbfs.test.thrasher;

import io.dbfs.cli.base.AlignedTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Prints the schedule of a run, writes every call to a file, and counts what the run has covered. Thread-safe. */
final class Journal implements AutoCloseable {
    private final PrintWriter trace;
    private final List<String> findings = new ArrayList<>();
    private final Map<String, Integer> steps = new TreeMap<>();
    private final Map<String, Integer> actions = new TreeMap<>();
    private final Map<String, Map<FaultKind, Integer>> pairs = new TreeMap<>();

    Journal(Path directory) throws IOException {
        trace = new PrintWriter(Files.newBufferedWriter(directory.resolve("calls.trace")), true);
        Stream.of(Action.values()).forEach(action -> actions.put(action.label(), 0));
    }

    /** Adds an event to the schedule. */
    void print(String event) {
        System.out.println(now() + " " + event);
        trace(event);
    }

    void trace(String event) {
        trace.println(now() + " [" + Thread.currentThread().getName() + "] " + event);
    }

    /** The servers log in the same time zone. */
    private static String now() {
        return String.format(Locale.ROOT, "%1$tT.%1$tL", LocalTime.now(ZoneId.systemDefault()));
    }

    /** Records a finding after which the run can continue. The run fails at its end. */
    synchronized void report(String finding) { // scripts/explore recognizes this word even if it has to stop the run.
        print("FAILED: " + finding);
        findings.add(finding);
    }

    /** Records a step that has failed, which is a finding unless the manual allows it. */
    void error(CallFailure failure, Duration elapsed, boolean isAllowed) {
        String text = Thread.currentThread().getName() + " got " + failure.getMessage() + " after " + elapsed.toMillis()
                + " ms";
        if (isAllowed) {
            trace("allowed: " + text);
            countStep("allowed errors");
        } else {
            report(text);
        }
    }

    synchronized List<String> findings() {
        return List.copyOf(findings);
    }

    synchronized void countStep(String step) {
        steps.merge(step, 1, Integer::sum);
    }

    /** Counts an action, and the faults that were in effect during it. */
    synchronized void countAction(String action, Set<FaultKind> faults) {
        actions.merge(action, 1, Integer::sum);
        faults.forEach(fault -> pairs.computeIfAbsent(action, any -> new EnumMap<>(FaultKind.class))
                .merge(fault, 1, Integer::sum));
    }

    synchronized String coverage() {
        List<String> header = new ArrayList<>(List.of("ACTION", "RUNS"));
        Stream.of(FaultKind.values()).forEach(fault -> header.add(fault.name()));
        AlignedTable table = new AlignedTable(header.toArray());
        actions.forEach((action, total) -> {
            List<Object> row = new ArrayList<>(List.of(action, total));
            Stream.of(FaultKind.values())
                    .forEach(fault ->
                            row.add(pairs.getOrDefault(action, Map.of()).getOrDefault(fault, 0)));
            table.row(row.toArray());
        });
        return "Faults that were in effect while each action was running:\n" + table + "Steps: " + steps;
    }

    @Override
    public void close() {
        trace.close();
    }
}
