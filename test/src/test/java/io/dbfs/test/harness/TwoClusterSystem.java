package io.dbfs.test.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonParser;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * A system that test classes share, with three supernode processes and the clusters "east" and "west" of three nodes
 * each. It starts on first use and stops when the JVM exits. A test finds it empty, and must call {@link #empty} at its
 * end.
 */
public final class TwoClusterSystem implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Path directory;
    private final Deployment deployment;

    private TwoClusterSystem() {
        try {
            directory = Scratch.create("dbfs-two-clusters");
            deployment = Deployment.start(directory, 3, List.of("east", "west"), 3);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the running system. Do not close it. */
    public static Deployment get() {
        return SharedResources.of(TwoClusterSystem.class, TwoClusterSystem.class, TwoClusterSystem::new).deployment;
    }

    /** Deletes all files and snapshots, and requires that their history and their space are freed. */
    public static void empty() {
        dbfs("snapshot", "schedule", "--off");
        Shell.run(get().mount(), "rm -rf ./*");
        Await.until("no snapshot is left", PATIENCE, () -> {
            List<String> names = snapshots();
            if (!names.isEmpty()) {
                dbfs(Stream.concat(Stream.of("snapshot", "delete"), names.stream())
                        .toArray(String[]::new));
            }
            return names.isEmpty();
        });
        Await.until("the history, all files and all chunks are gone", PATIENCE, () -> {
            GetStatusReply status = get().status();
            return status.getSnapshots().getMetadataBytes() == 0
                    && status.getClustersList().stream()
                            .map(ClusterStatus::getFigures)
                            .allMatch(figures -> figures.getEpochsCount()
                                            + figures.getSnapshotMetadataBytes()
                                            + figures.getSnapshotBytes()
                                            + figures.getFiles()
                                            + figures.getChunks()
                                    == 0);
        });
    }

    /** Returns the names of the snapshots. */
    public static List<String> snapshots() {
        return JsonParser.parseString(dbfs("snapshot", "list", "--json"))
                .getAsJsonObject()
                .getAsJsonArray("snapshots")
                .asList()
                .stream()
                .map(snapshot -> snapshot.getAsJsonObject().get("name").getAsString())
                .toList();
    }

    /** Runs a command that must succeed, and returns its output. */
    public static String dbfs(String... arguments) {
        DbfsCommand.Result result = get().dbfs(arguments);
        assertEquals(0, result.status(), result.out() + result.err());
        return result.out();
    }

    @Override
    public void close() {
        deployment.close();
        Scratch.remove(directory);
    }
}
