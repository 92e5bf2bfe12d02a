package io.dbfs.bench;

import com.google.errorprone.annotations.FormatMethod;
import com.google.gson.annotations.SerializedName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** The figures of a run. NaN stands for a figure that was not measured. */
final class Report {
    final List<Memory> memory = new ArrayList<>();
    final List<Copies> copies = new ArrayList<>();
    final List<String> notes = new ArrayList<>();
    private final Map<List<String>, Rate> rates = new LinkedHashMap<>();
    private final Map<List<String>, Latency> latencies = new LinkedHashMap<>();

    /**
     * The rates of the same work on several sides; higher is better.
     *
     * @param sides the subject first, and the reference last
     * @param cpu the CPU seconds per GiB of each of the subject's processes
     */
    record Rate(
            String suite, String id, String label, String unit, Map<String, Samples> sides, Map<String, Samples> cpu) {
        Samples of(String side) {
            return sides.computeIfAbsent(side, name -> new Samples());
        }

        Samples cpuOf(String process) {
            return cpu.computeIfAbsent(process, name -> new Samples());
        }

        Samples subject() {
            return sides.values().iterator().next();
        }

        Samples reference() {
            return List.copyOf(sides.values()).get(sides.size() - 1);
        }

        double ratio() {
            return subject().median() / reference().median();
        }
    }

    record Latency(String suite, String id, String label, Samples millis) {}

    /** The resident memory of a process. The component names are JSON fields. */
    record Memory(
            String suite,
            String process,
            @SerializedName("end_mib") double endMebibytes,
            @SerializedName("peak_mib") double peakMebibytes) {}

    /** The duration of copies on one route, for each load in {@code columns}. The component names are JSON fields. */
    record Copies(
            String table,
            String label,
            List<String> columns,
            List<Double> seconds,
            List<Double> reported,
            double cpuSecondsPerGibibyte) {}

    /** A goal for a host with two cores that runs all processes. The component names are JSON fields. */
    record Goal(String what, String unit, double wanted, double measured, String verdict) {
        Goal(String what, String unit, double wanted, double measured, boolean met) {
            this(what, unit, wanted, measured, Double.isNaN(measured) ? "not measured" : met ? "met" : "MISSED");
        }
    }

    /** Returns the row of this suite and ID, which the first round creates. */
    Rate rate(String suite, String id, String label, String unit, List<String> sides) {
        Rate row = rates.computeIfAbsent(
                List.of(suite, id),
                key -> new Rate(suite, id, label, unit, new LinkedHashMap<>(), new LinkedHashMap<>()));
        sides.forEach(row::of);
        return row;
    }

    /** Returns the milliseconds of this suite and ID. */
    Samples latency(String suite, String id, String label) {
        return latencies
                .computeIfAbsent(List.of(suite, id), key -> new Latency(suite, id, label, new Samples()))
                .millis();
    }

    @FormatMethod
    void note(String format, Object... values) {
        notes.add(String.format(Locale.ROOT, format, values));
    }

    List<Rate> rates() {
        return List.copyOf(rates.values());
    }

    List<Latency> latencies() {
        return List.copyOf(latencies.values());
    }

    List<Goal> goals() {
        ToDoubleFunction<Rate> median = row -> row.subject().median();
        return List.of(
                rateGoal("1 GiB written and fsynced, of the local disk", "", 0.4, "upload-1GiB", Rate::ratio),
                rateGoal("1 GiB read cold, of the local disk", "", 0.6, "download-1GiB", Rate::ratio),
                rateGoal("4 KiB overwritten and fsynced", "/s", 800, "overwrite-fsync", median),
                rateGoal("4 KiB files created, written, closed", "/s", 500, "small-files", median),
                memoryGoal("mount", 400),
                memoryGoal("node", 500),
                memoryGoal("supernode", 400));
    }

    private Goal rateGoal(String what, String unit, double wanted, String id, ToDoubleFunction<Rate> figure) {
        double measured = rates().stream()
                .filter(row -> row.id().equals(id))
                .mapToDouble(figure)
                .findFirst()
                .orElse(Double.NaN);
        return new Goal(what, unit, wanted, measured, measured >= wanted);
    }

    private Goal memoryGoal(String role, double wanted) {
        double peak = memory.stream()
                .filter(row -> row.process().startsWith(role))
                .mapToDouble(Memory::peakMebibytes)
                .max()
                .orElse(Double.NaN);
        return new Goal("memory of " + role + " at most", "MiB", wanted, peak, peak <= wanted);
    }
}
