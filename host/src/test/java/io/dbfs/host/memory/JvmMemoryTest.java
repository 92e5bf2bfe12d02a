package io.dbfs.host.memory;

import static io.dbfs.host.memory.AvailableMemory.UNLIMITED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.client.MountConfig;
import io.dbfs.common.config.ConfigException;
import io.dbfs.services.GatewayConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The memory limits of servers and mounts follow the host and the configuration. */
final class JvmMemoryTest {
    private static final AvailableMemory SMALL = host(2048);
    private static final String DIRECT = "-XX:MaxDirectMemorySize=";
    private static final String METADATA_CACHE = "-Ddbfs.metadata_cache_mib=";

    @TempDir
    Path directory;

    @Test
    void theHeapFollowsTheHostBetweenAFloorAndACeiling() {
        assertEquals("160m", option("-Xmx", SMALL, "mount"));
        assertEquals("512m", option("-Xmx", host(8192), "mount"));
        assertEquals("2048m", option("-Xmx", host(1 << 20), "mount"));
    }

    @Test
    void theLimitOfAUnitOnlyRestrictsGrowth() {
        assertEquals("464m", option("-Xmx", new AvailableMemory(65_536, UNLIMITED, 1024), "supernode"));
        assertEquals("192m", option("-Xmx", new AvailableMemory(65_536, UNLIMITED, 300), "supernode"));
    }

    @Test
    void theCacheOfRocksDbFollowsTheHostWithinTheLimitOfAUnit() {
        assertEquals("32", option(METADATA_CACHE, SMALL, "supernode"));
        assertEquals("128", option(METADATA_CACHE, host(8192), "node"));
        assertEquals("1024", option(METADATA_CACHE, host(1 << 20), "supernode"));
        assertEquals("100", option(METADATA_CACHE, new AvailableMemory(65_536, UNLIMITED, 1024), "supernode"));
    }

    @Test
    void theKeyMemoryReplacesTheShareOfTheHost() throws IOException {
        String file = Files.writeString(directory.resolve("own.yaml"), "memory: 8 GiB\n")
                .toString();
        assertEquals("4048m", option("-Xmx", host(16_384), "supernode", "-c", file));
        assertEquals("996", option(METADATA_CACHE, host(16_384), "supernode", "-c", file));
        assertEquals("464m", option("-Xmx", new AvailableMemory(16_384, UNLIMITED, 1024), "supernode", "-c", file));
        assertEquals("160m", option("-Xmx", host(1 << 20), "mount", "-o", "memory=512MiB"));
        assertEquals(
                "memory: 400 MiB (expected: 448 MiB or more for dbfs mount)",
                assertThrows(ConfigException.class, () -> option("-Xmx", SMALL, "mount", "-o", "memory=400MiB"))
                        .getMessage());
    }

    @Test
    void theHeapShrinksInASmallContainerAndTooLittleMemoryIsRefused() {
        assertEquals("112m", option("-Xmx", new AvailableMemory(65_536, 400, 400), "supernode"));
        assertEquals(
                "memory of this container: 100 MiB (expected: 384 MiB or more for dbfs supernode)",
                assertThrows(
                                ConfigException.class,
                                () -> option("-Xmx", new AvailableMemory(2048, 100, 100), "supernode"))
                        .getMessage());
    }

    @Test
    void largerBuffersRaiseTheLimitsInEverySpellingOfYaml() throws IOException {
        Path file = directory.resolve("own.yaml");
        for (String size : List.of("512MiB  # more", "\"512MiB\"", "'512MiB'", "512 MiB")) {
            Files.writeString(file, "read_ahead: " + size + "\ndownload_cache: " + size + "\n");
            assertEquals("672m", option(DIRECT, SMALL, "mount", "-c", file.toString()), size);
            assertEquals("736m", option("-Xmx", SMALL, "gateway", "-c=" + file), size);
        }
        assertEquals("224m", option(DIRECT, SMALL, "mount", "-o", "read_ahead=64MiB", "-c", file.toString()));
        assertEquals("1216m", option(DIRECT, SMALL, "mount", "-oro,write_buffer=64MiB,block_cache=1GiB"));
    }

    @Test
    void invalidInputIsLeftToTheCommand() throws IOException {
        Path file = Files.writeString(directory.resolve("bad.yaml"), "read_ahead: [");
        assertEquals("192m", option(DIRECT, SMALL, "mount", "-o", "block_cache=much", "-c", file.toString()));
        assertEquals("192m", option(DIRECT, SMALL, "mount", "-c"));
    }

    @Test
    void limitsAreReadFromBothVersionsOfCgroups() throws IOException {
        write("proc/meminfo", "MemTotal:        8388608 kB");
        write("proc/self/cgroup", "4:memory:/unit\n3:cpu:/other\n0::/slice/unit");
        write("v2/slice/memory.max", "1073741824");
        write("v2/slice/unit/memory.max", "max");
        write("v1/memory/memory.limit_in_bytes", "419430400");
        write("v1/memory/unit/memory.limit_in_bytes", "9223372036854771712");

        Path proc = directory.resolve("proc");
        assertEquals(new AvailableMemory(8192, UNLIMITED, 1024), AvailableMemory.read(proc, directory.resolve("v2")));
        assertEquals(new AvailableMemory(8192, 400, 400), AvailableMemory.read(proc, directory.resolve("v1")));
    }

    @Test
    void theAssumedBuffersAreTheDefaults() {
        MountConfig mount = MountConfig.of(List.of("a:1"), "/mnt", "host", "version");
        assertEquals(mount.writeBufferBytes(), JvmMemory.WRITE_BUFFER << 20);
        assertEquals(mount.readAheadBytes(), JvmMemory.READ_AHEAD << 20);
        assertEquals(mount.blockCacheBytes(), JvmMemory.BLOCK_CACHE << 20);
        assertEquals(GatewayConfig.DEFAULT_DOWNLOAD_CACHE_BYTES, JvmMemory.DOWNLOAD_CACHE << 20);
    }

    private void write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text + "\n");
    }

    private static AvailableMemory host(long mebibytes) {
        return new AvailableMemory(mebibytes, UNLIMITED, UNLIMITED);
    }

    private static String option(String prefix, AvailableMemory memory, String... command) {
        return JvmMemory.options(command[0], new BufferSettings(List.of(command)), memory, false).stream()
                .filter(option -> option.startsWith(prefix))
                .findFirst()
                .orElseThrow()
                .substring(prefix.length());
    }

    @Test
    void furtherDisksGetBuffersAsFarAsTheLimitAllows() throws IOException {
        String file = Files.writeString(directory.resolve("own.yaml"), "disks:\n  - a=/a\n  - b=hdd:/b\n")
                .toString();
        assertEquals("336m", option(DIRECT, SMALL, "node", "-c", file));
        assertEquals("288m", option(DIRECT, new AvailableMemory(2048, 600, 600), "node", "-c", file));
    }
}
