package io.dbfs.client.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.model.FilesystemUsage;
import io.dbfs.client.model.StoragePolicy;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StatfsCacheTest {
    private static final int SSD = 1;
    private static final int HDD = 2;

    private final FilesystemUsage whole =
            usage(1000, 700, Map.of(SSD, usage(100, 0, Map.of()), HDD, usage(900, 600, Map.of())));
    private final StatfsCache cache = new StatfsCache(
            (NamesClient) Proxy.newProxyInstance(
                    NamesClient.class.getClassLoader(),
                    new Class<?>[] {NamesClient.class},
                    (proxy, method, arguments) -> whole),
            () -> 0);

    private static FilesystemUsage usage(long total, long free, Map<Integer, FilesystemUsage> classes) {
        return new FilesystemUsage(total, free, 1, /* partial= */ false, /* releasing= */ false, List.of(), classes);
    }

    @Test
    void aPolicyShowsTheClassOnWhichItsDataEndsUp() {
        assertEquals(600, cache.get(new StoragePolicy(0, SSD, HDD, 60)).freeBytes());
        assertEquals(700, cache.get(StoragePolicy.DEFAULT).freeBytes());
    }

    @Test
    void aFullClassShowsTheSpaceToWhichWritesOverflow() {
        assertEquals(700, cache.get(new StoragePolicy(0, SSD, 0, 0)).freeBytes());
    }
}
