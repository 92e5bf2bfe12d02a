package io.dbfs.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The validated command line. */
final class BenchOptions {
    @SuppressWarnings("InlineFormatString") // The text is too long for its method.
    private static final String USAGE = """
            usage: scripts/bench [OPTION...] [DIR]

            Runs the same workloads on DBFS and on the local disk in turn. With DIR, it measures that mounted directory.
            Otherwise it starts three supernode processes, three nodes and a mount with a keeper, all with TLS.

              --only NAME,...   the experiments (default: those with an asterisk), or the groups readme, quotas, snapshots
                                and everyday (mediumfiles, locks, append, synced, tree, programs)
              --peers NAME,...  also measure glusterfs or moosefs; needs root, and installs Debian's packages
              --baseline DIR    also measure the DBFS of this checkout
              --rounds N        the number of rounds (default: 3, or 1 with --quick; more for small differences)
              --megabytes N     the size of large files
              --files N         the number of small files
              --operations N    the number of 4 KiB requests
              --kills N         how often failover kills each leader (default: 1)
              --quick           use smaller defaults for sizes and counts
              --supernodes N    the number of supernode processes (default: 3)
              --no-tls          run DBFS without TLS
              --mount-option KEY=VALUE
                                an option for all DBFS mounts, such as read_host_files=false; repeatable
              --delay MILLISECONDS
                                delay all packets of all systems in each direction; implies read_host_files=false,
                                needs root, and installs Debian's vde-wirefilter
              --data DIR        where all systems store their data (default: a temporary directory)
              --json FILE       also write the figures to this file

            Experiments:
            %s
            Exit status: 0 measured, 1 failed, 2 wrong usage, 130 or 143 interrupted.
            """;

    private static final int SUPERNODES = 3;

    final Set<Experiment> experiments = EnumSet.noneOf(Experiment.class);
    final Set<Peer.Kind> peers = EnumSet.noneOf(Peer.Kind.class);
    final List<String> mountOptions = new ArrayList<>();
    private final Map<String, Integer> numbers = new HashMap<>();
    Optional<Path> mounted = Optional.empty();
    Optional<Path> baselineLauncher = Optional.empty();
    Optional<Path> json = Optional.empty();
    Optional<Integer> delayMillis = Optional.empty();
    Path data = Path.of(System.getProperty("java.io.tmpdir"));
    boolean quick;
    boolean tls = true;

    /** Throws an {@link IllegalArgumentException} that names the wrong argument and the remedy. */
    BenchOptions(List<String> arguments) {
        require(!arguments.contains(""), "an argument is empty; give it a value or omit it");
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            read(rest.next(), rest);
        }
        if (experiments.isEmpty()) {
            experiments.addAll(Experiment.defaults());
            experiments.removeIf(experiment -> mounted.isPresent() && !experiment.runsOnAnyFilesystem());
        }
        validate();
        if (delayMillis.isPresent()) {
            mountOptions.add("read_host_files=false");
        }
    }

    static String usage() {
        return USAGE.formatted(Stream.of(Experiment.values())
                .map(experiment -> "%s %-17s %s%n"
                        .formatted(
                                Experiment.defaults().contains(experiment) ? "*" : " ",
                                experiment.id(),
                                experiment.description))
                .collect(Collectors.joining()));
    }

    private void read(String option, Iterator<String> rest) {
        switch (option) {
            case "--quick" -> quick = true;
            case "--no-tls" -> tls = false;
            case "--only" -> names(option, rest).map(Experiment::named).forEach(experiments::addAll);
            case "--peers" -> names(option, rest).map(Peer.Kind::named).forEach(peers::add);
            case "--data" -> data = writableDirectory(Path.of(value(option, rest)));
            case "--mount-option" -> {
                String setting = value(option, rest);
                require(setting.matches("[\\w.]+=[^,]+"), option + ": " + setting + " (expected: one KEY=VALUE)");
                mountOptions.add(setting);
            }
            case "--delay" -> {
                String number = value(option, rest);
                require(number.matches("[1-9][0-9]?"), option + ": " + number + " (expected: 1 to 99)");
                delayMillis = Optional.of(Integer.valueOf(number));
            }
            case "--json" -> {
                Path file = Path.of(value(option, rest)).toAbsolutePath();
                require(!Files.isDirectory(file), "--json: " + file + " is a directory (expected: a file)");
                writableDirectory(Objects.requireNonNull(file.getParent()));
                json = Optional.of(file);
            }
            case "--baseline" -> {
                Path launcher = Path.of(value(option, rest), "scripts", "dbfs").toAbsolutePath();
                require(
                        Files.isExecutable(launcher),
                        "--baseline: cannot run " + launcher + " (expected: a checkout of DBFS)");
                baselineLauncher = Optional.of(launcher);
            }
            case "--supernodes" -> {
                String number = value(option, rest);
                require(number.matches("[1-5]"), option + ": " + number + " (expected: 1 to 5)");
                numbers.put(option, Integer.valueOf(number));
            }
            case "--rounds", "--megabytes", "--files", "--operations", "--kills" -> {
                String number = value(option, rest);
                require(number.matches("[1-9][0-9]{0,7}"), option + ": " + number + " (expected: 1 to 99999999)");
                numbers.put(option, Integer.valueOf(number));
            }
            default -> {
                require(
                        !option.startsWith("-") && mounted.isEmpty(),
                        option + ": unknown argument (expected: one directory, and the options of --help)");
                mounted = Optional.of(writableDirectory(Path.of(option)));
            }
        }
    }

    private void validate() {
        for (Experiment experiment : experiments) {
            require(
                    mounted.isEmpty() || experiment.runsOnAnyFilesystem(),
                    experiment.id() + " cannot use an existing mount; omit the directory");
        }
        require(
                mounted.isEmpty() || (mountOptions.isEmpty() && delayMillis.isEmpty()),
                "--mount-option and --delay cannot change an existing mount; omit the directory");
        require(
                delayMillis.isEmpty() || !mountOptions.contains("read_host_files=true"),
                "--delay: local reads would bypass the network; omit read_host_files=true");
        // These characters have a meaning in mount options, configuration files or shell commands.
        String path = data.toAbsolutePath().toString();
        require(
                path.matches("[^\\p{Cntrl},:'\"\\\\]*") && !path.contains(" #"),
                "--data: " + path + " (expected: no commas, colons, quotes, backslashes, control characters or ' #')");
        require(
                !path.contains(" ") || !peers.contains(Peer.Kind.GLUSTERFS),
                "--data: " + path + " (expected: a path without spaces, which GlusterFS does not support)");
        require(
                supernodes() >= SUPERNODES || !experiments.contains(Experiment.FAILOVER),
                "failover needs three supernode processes; omit --supernodes");
        require(
                peers.isEmpty() || experiments.stream().anyMatch(Experiment::runsOnAnyFilesystem),
                "--peers: these experiments run only on DBFS; add one such as headline");
        require(
                baselineLauncher.isEmpty() || experiments.stream().anyMatch(Experiment::sharesSystems),
                "--baseline: these experiments run only on this build; add one such as headline");
    }

    private static Stream<String> names(String option, Iterator<String> rest) {
        return Stream.of(value(option, rest).split(",", -1));
    }

    private static String value(String option, Iterator<String> rest) {
        String value = rest.hasNext() ? rest.next() : "";
        require(!value.isEmpty() && !value.startsWith("--"), option + ": the value is missing (see --help)");
        return value;
    }

    private static Path writableDirectory(Path path) {
        require(
                Files.isDirectory(path) && Files.isWritable(path),
                path + ": not a writable directory; create it or choose another");
        return path;
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    int supernodes() {
        return numbers.getOrDefault("--supernodes", SUPERNODES);
    }

    int kills() {
        return numbers.getOrDefault("--kills", 1);
    }

    int rounds() {
        return rounds(1, 3);
    }

    int rounds(int quickDefault, int fullDefault) {
        return numbers.getOrDefault("--rounds", quick ? quickDefault : fullDefault);
    }

    int files(int quickDefault, int fullDefault) {
        return numbers.getOrDefault("--files", quick ? quickDefault : fullDefault);
    }

    int operations(int quickDefault, int fullDefault) {
        return numbers.getOrDefault("--operations", quick ? quickDefault : fullDefault);
    }

    DataSize size(DataSize quickDefault, DataSize fullDefault) {
        return sizes(List.of(quickDefault), List.of(fullDefault)).get(0);
    }

    List<DataSize> sizes(List<DataSize> quickDefault, List<DataSize> fullDefault) {
        Integer megabytes = numbers.get("--megabytes");
        if (megabytes != null) {
            return List.of(DataSize.megabytes(megabytes));
        }
        return quick ? quickDefault : fullDefault;
    }
}
