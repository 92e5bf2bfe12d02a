package io.dbfs.bench.component;

import com.google.protobuf.ByteString;
import io.dbfs.bench.component.IndexedSupernode.Entry;
import io.dbfs.proto.DescribeIndexReply;
import io.dbfs.proto.FindQuery;
import io.dbfs.proto.FindRequest;
import io.dbfs.proto.InodeType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Measures the search index of a supernode, beside find and plocate on the same names on the local disk. Arguments: the launcher, a
 * directory for data, the number of names, searches of each kind. Run by {@code scripts/benchmarks/search}.
 */
final class SearchBenchmark {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final int LIMIT = 100;
    private static final int ROUNDS = 50;
    /** Directories that are filled at the same time. */
    private static final int AT_ONCE = 20;

    private final Path local;
    private final Path database;
    private final int directories;
    private final int searches;
    private final List<Long> inodes = new ArrayList<>();

    private SearchBenchmark(Path data, int names, int searches) {
        local = data.resolve("local");
        database = data.resolve("plocate.db");
        directories = Math.max(1, names / (NameTree.ENTRIES + 1));
        this.searches = searches;
    }

    public static void main(String[] arguments) throws Exception {
        Path data = Path.of(arguments[1]);
        SearchBenchmark benchmark =
                new SearchBenchmark(data, Integer.parseInt(arguments[2]), Integer.parseInt(arguments[3]));
        try (IndexedSupernode supernode = new IndexedSupernode(Path.of(arguments[0]), data)) {
            benchmark.run(supernode, data.resolve("supernode1/search"));
        }
    }

    private void run(IndexedSupernode supernode, Path index) throws Exception {
        long names = (long) directories * (NameTree.ENTRIES + 1);
        supernode.openSession();
        print("names created and indexed", seconds(() -> {
            fill(supernode);
            return supernode.awaitNames(names);
        }));
        DescribeIndexReply[] built = new DescribeIndexReply[1];
        long before = supernode.residentMebibytes();
        supernode.restartWithoutIndex(index);
        print("index built anew, with the start of the process", seconds(() -> built[0] = supernode.awaitNames(names)));
        System.out.printf(
                Locale.ROOT,
                "%,d names; index %,d MiB; memory of the process %,d MiB, after building %,d MiB%n",
                built[0].getNames(),
                built[0].getBytes() >> 20,
                before,
                supernode.residentMebibytes());
        print("names created on the local disk", seconds(this::fillLocal));
        print(
                "plocate's database built",
                seconds(() -> command(
                        "updatedb", "-l", "0", "-U", local.toString(), "-o", database.toString(), "--prunepaths", "")));
        findNew(supernode);
        search(supernode);
    }

    /** How long it takes until a name that was just made is found. */
    private void findNew(IndexedSupernode supernode) throws Exception {
        double[] found = new double[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
            String name = "just-made-" + i;
            supernode.create(InodeType.FIFO, List.of(new Entry(1, name)));
            FindRequest request = FindRequest.newBuilder()
                    .setQuery(FindQuery.newBuilder().setText(ByteString.copyFromUtf8(name)))
                    .setLimit(1)
                    .build();
            found[i] = seconds(() -> {
                while (supernode.find(request).getNamesCount() == 0) {
                    TimeUnit.MILLISECONDS.sleep(1);
                }
                return true;
            });
        }
        System.out.printf("a new name is found after %s ms (median/most)%n", figures(found));
    }

    private void fill(IndexedSupernode supernode) {
        NameTree tree = new NameTree();
        for (int at = 0; at < directories; at += AT_ONCE) {
            int count = Math.min(AT_ONCE, directories - at);
            List<Long> made = supernode.create(
                    InodeType.DIRECTORY,
                    IntStream.range(at, at + count)
                            .mapToObj(i -> new Entry(1, NameTree.directory(i)))
                            .toList());
            inodes.addAll(made);
            supernode.create(
                    InodeType.SYMLINK,
                    made.stream()
                            .flatMap(parent -> entries(tree).stream().map(name -> new Entry(parent, name)))
                            .toList());
        }
    }

    private static List<String> entries(NameTree tree) {
        return IntStream.range(0, NameTree.ENTRIES)
                .mapToObj(i -> i + tree.next())
                .toList();
    }

    private boolean fillLocal() throws IOException {
        NameTree tree = new NameTree();
        for (int i = 0; i < directories; i++) {
            Path directory = Files.createDirectories(local.resolve(NameTree.directory(i)));
            for (String name : entries(tree)) {
                Files.createSymbolicLink(directory.resolve(name), Path.of("x"));
            }
        }
        return true;
    }

    /** What is searched for: in each kind another number every time. */
    private void search(IndexedSupernode supernode) throws Exception {
        System.out.printf("%n%-34s %12s %12s %12s%n", "milliseconds", "DBFS", "plocate", "find");
        compare("part of a name (-4711)", supernode, "-%d", "", false);
        compare("whole name (*-4711.pdf)", supernode, "", "*-%d.pdf", false);
        compare("common part, first 100 (report)", supernode, "report-", "", false);
        compare("part, below a directory", supernode, "-%d", "", true);
    }

    private void compare(String what, IndexedSupernode supernode, String text, String glob, boolean below)
            throws Exception {
        Random random = new Random(4711);
        double[] index = new double[searches];
        for (int i = -searches / 10; i < searches; i++) {
            int number = random.nextInt(100_000);
            FindQuery.Builder query = FindQuery.newBuilder()
                    .setText(ByteString.copyFromUtf8(text.formatted(number)))
                    .setGlob(ByteString.copyFromUtf8(glob.formatted(number)));
            if (below) {
                query.setBelow(inodes.get(number % inodes.size()));
            }
            FindRequest request =
                    FindRequest.newBuilder().setQuery(query).setLimit(LIMIT).build();
            double took = seconds(() -> supernode.find(request));
            if (i >= 0) {
                index[i] = took;
            }
        }
        int commands = Math.max(3, searches / 20);
        double[] plocate = new double[commands];
        double[] find = new double[3];
        for (int i = 0; i < commands; i++) {
            int number = random.nextInt(100_000);
            String pattern = glob.isEmpty() ? text.formatted(number) : glob.formatted(number);
            plocate[i] = seconds(() -> command(
                    "plocate", "-d", database.toString(), "-i", "-b", "-l", Integer.toString(LIMIT), "--", pattern));
            if (i < find.length) {
                Path top = below ? local.resolve(NameTree.directory(number % directories)) : local;
                find[i] = seconds(() ->
                        command("find", top.toString(), "-iname", glob.isEmpty() ? "*" + pattern + "*" : pattern));
            }
        }
        System.out.printf("%-34s %12s %12s %12s%n", what, figures(index), figures(plocate), figures(find));
    }

    /** Median and 99th percentile. */
    private static String figures(double[] seconds) {
        double[] sorted = Arrays.stream(seconds).sorted().toArray();
        return String.format(
                Locale.ROOT,
                "%.1f/%.1f",
                sorted[sorted.length / 2] * NANOS_PER_SECOND / NANOS_PER_MILLI,
                sorted[(int) (sorted.length * 0.99)] * NANOS_PER_SECOND / NANOS_PER_MILLI);
    }

    private static double seconds(Callable<?> work) throws Exception {
        long begin = System.nanoTime();
        work.call();
        return (System.nanoTime() - begin) / NANOS_PER_SECOND;
    }

    private static void print(String what, double seconds) {
        System.out.printf(Locale.ROOT, "%s: %.1f s%n", what, seconds);
    }

    /** Runs a command to its end; plocate fails when it finds nothing. */
    private static int command(String... words) throws IOException, InterruptedException {
        return new ProcessBuilder(words)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start()
                .waitFor();
    }
}
