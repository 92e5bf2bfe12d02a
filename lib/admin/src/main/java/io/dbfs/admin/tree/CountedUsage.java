package io.dbfs.admin.tree;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.connection.UsageAge;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.text.ByteText;
import io.dbfs.proto.GetTreeUsageReply;
import io.dbfs.proto.GetTreeUsageRequest;
import io.dbfs.proto.QuotasGrpc;
import io.dbfs.proto.UsageTotals;
import io.dbfs.rpc.leader.RemoteCall;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reads the usage of a tree from the supernode's totals. The number of requests depends on the rows that are listed, not on the files. */
public final class CountedUsage {
    private static final int LISTED_MAX = 100_000;
    private static final int DIRECTORIES_PER_REQUEST = 1000;

    private final SystemAccess system;
    private final Map<Long, UsageRow> rows = new HashMap<>();
    private final Map<Long, List<Long>> children = new HashMap<>();

    private CountedUsage(SystemAccess system) {
        this.system = system;
    }

    /** Returns the usage of a directory, then of those below it, the largest first. Empty if the supernode has no totals. */
    public static Optional<List<UsageRow>> run(SystemAccess system, long top, String path, int depth, UsageAge age) {
        try {
            return Optional.of(new CountedUsage(system).read(top, path, depth, age));
        } catch (FsException refused) {
            if (refused.errno() != Errno.EBUSY) {
                throw refused;
            }
            return Optional.empty();
        }
    }

    private List<UsageRow> read(long top, String path, int depth, UsageAge age) {
        rows.put(
                top,
                row(
                        path,
                        ask(GetTreeUsageRequest.newBuilder().addDirectories(top).setFresh(age == UsageAge.CURRENT))
                                .getTrees(0)
                                .getTotals()));
        List<Long> level = List.of(top);
        for (int below = 0; below < depth && !level.isEmpty(); below++) {
            level = subdirectories(level.stream()
                    .filter(directory -> rowOf(directory).directories() > 0)
                    .toList());
        }
        List<UsageRow> ordered = new ArrayList<>();
        Deque<Long> next = new ArrayDeque<>(List.of(top));
        Comparator<UsageRow> largestFirst =
                Comparator.comparingLong(UsageRow::bytes).reversed().thenComparing(UsageRow::path);
        while (!next.isEmpty()) {
            long directory = next.pop();
            ordered.add(rowOf(directory));
            children.getOrDefault(directory, List.of()).stream()
                    .sorted(Comparator.comparing(this::rowOf, largestFirst.reversed()))
                    .forEach(next::push);
        }
        return ordered;
    }

    private List<Long> subdirectories(List<Long> parents) {
        List<Long> found = new ArrayList<>();
        long after = 0;
        for (int at = 0; at < parents.size() && rows.size() <= LISTED_MAX; ) {
            List<Long> asked = parents.subList(at, Math.min(parents.size(), at + DIRECTORIES_PER_REQUEST));
            GetTreeUsageReply page = ask(GetTreeUsageRequest.newBuilder()
                    .addAllDirectories(asked)
                    .setChildren(true)
                    .setAfter(after));
            for (GetTreeUsageReply.Tree tree : page.getTreesList()) {
                String parent = rowOf(tree.getParent()).path();
                String path = parent + (parent.endsWith("/") ? "" : "/") + ByteText.decode(tree.getName());
                // A directory that is moved meanwhile may be listed twice.
                if (rows.putIfAbsent(tree.getDirectory(), row(path, tree.getTotals())) == null) {
                    children.computeIfAbsent(tree.getParent(), first -> new ArrayList<>())
                            .add(tree.getDirectory());
                    found.add(tree.getDirectory());
                }
            }
            Optional<GetTreeUsageReply.Tree> last =
                    page.getMore() ? Optional.of(page.getTrees(page.getTreesCount() - 1)) : Optional.empty();
            at += last.map(tree -> asked.indexOf(tree.getParent())).orElse(asked.size());
            after = last.map(GetTreeUsageReply.Tree::getDirectory).orElse(0L);
        }
        return found;
    }

    private UsageRow rowOf(long directory) {
        return Objects.requireNonNull(rows.get(directory));
    }

    private GetTreeUsageReply ask(GetTreeUsageRequest.Builder request) {
        return system.supernode(RemoteCall.of(QuotasGrpc.getGetTreeUsageMethod(), request.build())
                .ifUnimplemented(() -> {
                    throw new FsException(Errno.EBUSY, "the supernode's release does not count the usage");
                }));
    }

    private static UsageRow row(String path, UsageTotals totals) {
        return new UsageRow(
                path,
                totals.getFiles(),
                totals.getDirectories(),
                totals.getOthers(),
                totals.getSizeBytes(),
                totals.getAllocatedBytes());
    }
}
