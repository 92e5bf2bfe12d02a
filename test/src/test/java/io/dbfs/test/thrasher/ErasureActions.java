package io.dbfs.test.thrasher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.ErasureShape;
import io.dbfs.test.harness.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Aims faults at the conversions of erasure coding, which the random ones rarely hit before the shards are synced. */
record ErasureActions(Thrasher run, Dice dice) {
    private static final String DIRECTORY = Workspace.PARENT + "/encoded";
    private static final String CHECKSUMS = "sha256sum ." + DIRECTORY + "/*";

    void encodeAndConvert() {
        ClientMount writer = run.clients().mounts().get(0);
        run.admin().run("cluster set " + Site.MAIN + " --yes --erasure off");
        String file = writeToMainCluster(writer);
        String written = shell(writer, CHECKSUMS);
        ErasureShape shape = suitableShape();
        List<Site.Server> nodes = run.site().runningNodes().stream()
                .filter(node -> node.group().equals(Site.MAIN))
                .toList();
        StalledSyncs.during(nodes, () -> {
            run.journal().print("  the syncs of chunks hang");
            setShape(shape);
            // A node that did not wait for the syncs would commit its shards in this time.
            dice.idle(8_000, 12_000);
        });
        new Faults(run, new Round(), dice.split()).blackout();
        verify(written);
        run.tasks().await(file + " is encoded", () -> {
            String report = run.admin().run("why " + file);
            return report.contains(shape + " shards") ? List.of() : List.of(report);
        });
        run.checks().all();
        run.round(Action.ERASURE.label(), Site.MAIN, Set.of(), round -> {
            run.admin().run("cluster set " + Site.MAIN + " --yes --erasure off");
            dice.idle(0, 12_000);
            setShape(suitableShape());
            dice.idle(5_000, 12_000);
        });
        verify(written);
        assertEquals("", shell(writer, "rm -r ." + DIRECTORY + "; sync ." + Workspace.PARENT));
        run.checks().contents();
    }

    private ErasureShape suitableShape() {
        Shape settings = run.site().shape();
        return dice.oneOf(settings.erasureShapes().stream()
                .flatMap(text -> ErasureShape.parse(text).stream())
                .filter(known -> known.suits(settings.chunkKibibytes() << 10))
                .toList());
    }

    private void setShape(ErasureShape shape) {
        run.admin().run("cluster set " + Site.MAIN + " --yes --after 1s --erasure " + shape);
    }

    /** The other clusters may have too few hosts for a shape. */
    private String writeToMainCluster(ClientMount mount) {
        List<String> files = new ArrayList<>();
        run.tasks().await("a file is stored in the main cluster", () -> {
            String file = DIRECTORY + "/" + files.size();
            files.add(file);
            assertEquals(
                    "",
                    shell(
                            mount,
                            "mkdir -p ." + DIRECTORY + "; dd if=/dev/urandom of=." + file
                                    + " bs=1M count=2 conv=fsync status=none"));
            return Admin.text(run.admin().object("why " + file), "cluster").equals(Site.MAIN) ? List.of() : files;
        });
        return files.get(files.size() - 1);
    }

    private void verify(String written) {
        run.health().awaitServers();
        run.clients().start();
        assertEquals(written, shell(run.clients().fresh(), CHECKSUMS), "the encoded files");
    }

    private static String shell(ClientMount mount, String script) {
        return Shell.run(Path.of(mount.at("/")), script);
    }
}
