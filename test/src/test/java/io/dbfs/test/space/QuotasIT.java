package io.dbfs.test.space;

import static io.dbfs.test.harness.TwoClusterSystem.dbfs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.dbfs.common.FileTrees;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import io.dbfs.test.harness.TwoClusterSystem;
import io.dbfs.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Quotas and usage in a system of processes with two clusters, TLS and directory leases. */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
final class QuotasIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Deployment deployment = TwoClusterSystem.get();
    private final Path mount = deployment.mount();

    @AfterEach
    void deleteEverything() {
        TwoClusterSystem.empty();
    }

    @Test
    void ordinaryToolsSeeTheQuotaAndStopAtIt() {
        Shell.run(mount, "mkdir limited");
        assertEquals(
                "",
                deployment
                        .dbfs("quota", "set", "/limited", "--bytes", "20M", "--inodes", "100")
                        .err());
        Path limited = mount.resolve("limited");
        assertEquals(
                "20971520 100",
                Shell.run(limited, "df -B1 --output=size,itotal . | tail -1 | xargs")
                        .strip());
        Shell.Result full = Shell.tryRun(limited, PATIENCE, "dd if=/dev/zero of=f bs=1M count=30");
        assertTrue(full.output().contains("Disk quota exceeded"), full.output());
        assertEquals("20971520", Shell.run(limited, "stat -c %s f").strip());
        Await.until(
                "health warns",
                PATIENCE,
                () -> deployment.dbfs("health").out().contains("quota /limited: 20.0 MiB of 20.0 MiB"));
        Shell.run(
                limited,
                "dd if=/dev/zero of=f bs=1M count=5 conv=notrunc,fsync && rm f && dd if=/dev/zero of=g bs=1M count=20");

        dbfs("quota", "set", "/limited", "--bytes", "21M");
        Shell.run(limited, "dd if=/dev/zero of=h bs=1M count=1");
        assertEquals(
                100,
                json("quota", "get", "/limited")
                        .getAsJsonObject()
                        .get("limit_inodes")
                        .getAsLong());
        for (String bad : List.of(
                "set /limited",
                "set /limited --bytes 0",
                "set /limited/g --bytes 1M",
                "set /nowhere --inodes 1",
                "set /limited --user 1 --bytes 1M",
                "set --user no-such-user --bytes 1M",
                "remove --group 5",
                "get")) {
            DbfsCommand.Result result = deployment.dbfs(("quota " + bad).split(" ", -1));
            assertNotEquals(0, result.status(), bad);
            assertEquals(1, result.err().lines().count(), result.err());
        }
        Shell.run(mount, "rm -r limited");
        Await.until(
                "the quota of the removed directory is gone",
                PATIENCE,
                () -> deployment.status().getQuotas().getSettings().getDirectories() == 0);
    }

    @Test
    void theTotalsEqualATraversalAfterRandomChangesRestoresKillsAndARebuild() throws IOException {
        SplittableRandom random = new SplittableRandom(Seeds.ofRun());
        Path tree = Files.createDirectory(mount.resolve("tree"));
        for (int round = 0; round < 3; round++) {
            Shell.run(tree, randomChanges(random));
            dbfs("snapshot", "create", "round" + round);
            ServerProcess killed = deployment.leadingSupernode();
            killed.kill();
            Shell.run(tree, randomChanges(random));
            killed.start();
            dbfs("snapshot", "restore", "round" + round, "/tree", "--to", "/tree/restored" + round);
            assertTotalsEqualTraversal();
        }
        for (String address : deployment.supernodeAddresses()) {
            ServerProcess supernode = deployment.supernode(address);
            supernode.stop();
            FileTrees.delete(deployment.dataOf(supernode).resolve("usage"));
        }
        deployment.restart();
        assertTotalsEqualTraversal();
    }

    /** Many of the commands fail, because their operands are chosen blindly. */
    private static String randomChanges(SplittableRandom random) {
        Supplier<String> path = () -> random.ints(random.nextInt(1, 4), 0, 3)
                .mapToObj(name -> "n" + name)
                .collect(Collectors.joining("/"));
        Supplier<String> file = () -> path.get() + "/f" + random.nextInt(3);
        return IntStream.range(0, 150)
                .mapToObj(step -> switch (random.nextInt(12)) {
                    case 0, 1 -> "mkdir -p " + path.get();
                    case 2, 3, 4 -> "head -c " + random.nextInt(200_000) + " /dev/urandom >> " + file.get();
                    case 5 -> "mv -T " + path.get() + " " + path.get();
                    case 6 -> "mv -T " + file.get() + " " + file.get();
                    case 7 -> "ln " + file.get() + " " + file.get();
                    case 8 -> "cp " + file.get() + " " + file.get();
                    case 9 -> "chown -R " + (2000 + random.nextInt(3)) + " " + path.get();
                    case 10 -> "truncate -s " + random.nextInt(300_000) + " " + file.get();
                    default -> random.nextInt(5) == 0 ? "rm -r " + path.get() : "rm " + file.get();
                })
                .collect(Collectors.joining(" || :\n", "", " || :\n"));
    }

    private void assertTotalsEqualTraversal() {
        Await.until(
                "the usage is counted",
                PATIENCE,
                () -> deployment.status().getQuotas().getCounted());
        assertEquals(json("du", "/tree", "--depth", "0", "--scan"), json("du", "/tree", "--depth", "0"));
        // Without the files, whose hard links may be charged to another directory.
        Function<JsonElement, Map<String, Long>> directories = rows -> rows.getAsJsonArray().asList().stream()
                .map(JsonElement::getAsJsonObject)
                .collect(Collectors.toMap(
                        row -> row.get("path").getAsString(),
                        row -> row.get("directories").getAsLong()));
        assertEquals(
                directories.apply(json("du", "/tree", "--depth", "3", "--scan")),
                directories.apply(json("du", "/tree", "--depth", "3")));
        for (int user = 2000; user < 2003; user++) {
            String owned = Shell.run(mount, "find tree -uid " + user + " -printf '%i\\n' | sort -u | wc -l")
                    .strip();
            assertEquals(
                    owned,
                    json("quota", "get", "--user", Integer.toString(user))
                            .getAsJsonObject()
                            .get("used_inodes")
                            .getAsString());
        }
    }

    private JsonElement json(String... arguments) {
        return JsonParser.parseString(
                dbfs(Stream.concat(Stream.of(arguments), Stream.of("--json")).toArray(String[]::new)));
    }
}
