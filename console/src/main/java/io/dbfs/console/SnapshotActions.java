package io.dbfs.console;

import com.google.common.base.Splitter;
import io.dbfs.admin.json.JsonText;
import io.dbfs.admin.tree.SnapshotAdmin;
import io.dbfs.admin.tree.SnapshotViews.Rule;
import io.dbfs.common.Progress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Carries out the actions of the snapshots page.
 *
 * @param nanoTime a monotonic clock
 */
record SnapshotActions(SnapshotAdmin snapshots, LongSupplier nanoTime) {
    /** Fits within the time limit for an HTTP reply. */
    private static final Duration ESTIMATE_TIME_MAX = Duration.ofSeconds(6);

    /** Returns a JSON object. */
    String execute(PageAction pageAction) {
        PageArguments arguments = pageAction.arguments();
        Object result = switch (pageAction.action()) {
            case "create" -> snapshots.create(arguments.find("name").filter(name -> !name.isEmpty()));
            case "estimate" -> snapshots.estimateDeletion(names(arguments), timeLimit());
            case "delete" -> snapshots.delete(names(arguments));
            case "schedule" -> Map.of("schedule", snapshots.setSchedule(rules(arguments.text("rules"))));
            default ->
                throw new ConsoleRefusal(
                        Refused.BAD_REQUEST,
                        "action: " + pageAction.action() + " (expected: create, estimate, delete or schedule)");
        };
        return JsonText.tree(result).toString();
    }

    private static List<String> names(PageArguments arguments) {
        return Splitter.on(',').splitToList(arguments.text("names"));
    }

    /** Stops an estimate whose reply could no longer be sent. */
    private Progress timeLimit() {
        long startNanos = nanoTime.getAsLong();
        return (unit, expected) -> count -> {
            if (nanoTime.getAsLong() - startNanos > ESTIMATE_TIME_MAX.toNanos()) {
                throw new ConsoleRefusal(
                        Refused.UNAVAILABLE,
                        "the estimate takes too long for the console; run: dbfs snapshot delete --dry-run");
            }
        };
    }

    private static List<Rule> rules(String text) {
        return text.isEmpty()
                ? List.of()
                : Splitter.on(',')
                        .splitToStream(text)
                        .map(SnapshotActions::rule)
                        .toList();
    }

    private static Rule rule(String text) {
        List<String> parts = Splitter.on(':').trimResults().splitToList(text);
        if (parts.size() != 2) {
            throw new ConsoleRefusal(
                    Refused.BAD_REQUEST, "rules: " + text + " (expected: an interval and a count, such as 1h:24)");
        }
        PageArguments rule = new PageArguments(Map.of("interval", parts.get(0), "keep", parts.get(1)));
        return new Rule(
                rule.duration("interval", "10s", "366d").toSeconds(), (int) rule.number("keep", 1, Integer.MAX_VALUE));
    }
}
