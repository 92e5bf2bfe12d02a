package io.dbfs.test.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.DataDirectory;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.test.compatibility.ReleaseFixture.Mounted;
import io.dbfs.test.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Uses the features of a release before and after its upgrade is finalized. In the gate, {@link ReleaseDataTest} only reads them. */
@Timeout(240)
@EnabledIf(value = "io.dbfs.daemon.process.User#isRoot", disabledReason = "not root: the stored files belong to root")
final class ReleaseFeaturesTest {
    @TempDir
    Path scratch;

    static List<String> releases() throws IOException {
        return ReleaseFixture.namesWith(StoredFeatures.MARKER);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("releases")
    void storedFeaturesWorkBeforeAndAfterTheUpgradeIsFinalized(String release) throws Exception {
        ReleaseFixture fixture = ReleaseFixture.unpack(release, scratch);
        List<String> formats = formats();
        try (StoredSystem system = new StoredSystem(fixture)) {
            system.start();
            StoredFeatures features = new StoredFeatures(fixture, system);
            try (Mounted mount = system.mount()) {
                mount.assertMatches("files");
                features.assertPresent(mount);
                features.assertUsable(mount, "before");
                assertTrue(system.featureLevel() < FeatureLevel.NEWEST, "the upgrade has finalized itself");
                assertEquals(formats, formats(), "the release can still open its data");

                system.finalizeUpgrade();
                String newest = "format " + DataDirectory.FORMAT_VERSION;
                Await.until(
                        "the release refuses all data directories",
                        StoredSystem.TIMEOUT,
                        () -> formats().stream().allMatch(newest::equals));
                features.assertPresent(mount);
                features.assertUsable(mount, "after");
            }
        }
    }

    private List<String> formats() throws IOException {
        return List.of(format("supernode"), format("disk1"), format("disk2"));
    }

    private String format(String server) throws IOException {
        return Files.readAllLines(scratch.resolve("data/" + server + "/IDENTITY"))
                .get(0);
    }
}
