package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.RpcCounter;
import io.dbfs.services.file.Destination;
import io.dbfs.services.file.Download;
import io.dbfs.services.file.DownloadCache;
import io.dbfs.services.file.FileStore;
import io.dbfs.services.file.Upload;
import io.dbfs.services.file.Uploads;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.ServiceUser;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class DownloadCacheTest {
    private static final FilePath PATH = FilePath.parse(ByteString.copyFromUtf8("/f"));
    private static final int BYTES = 3_000_000;
    private static final int PART_BYTES = 1 << 20;

    @Test
    @SuppressWarnings("try") // The cluster serves until the end.
    void aFileIsReadFromNodesOnce() throws IOException {
        RpcCounter counter = new RpcCounter();
        try (SupernodeServer supernode = MemorySupernode.start("127.0.0.1:0");
                MemoryCluster cluster = MemoryCluster.start("local", 3, List.of(supernode.address()));
                DbfsFileSystem fileSystem = DbfsFileSystem.connect(
                        MountConfig.of(List.of(supernode.address()), "test", "elsewhere", "test"),
                        new Channels(counter))) {
            FileStore files = new FileStore(fileSystem, new DownloadCache(100_000_000), true);
            upload(new Uploads(files), PATH);
            download(files);

            Map<String, Long> before = Map.copyOf(counter.counts());
            download(files);

            // Without an invalidation stream, opening the file asks its cluster for the version.
            Map<String, Long> calls = new TreeMap<>(counter.counts());
            before.forEach((method, count) -> calls.computeIfPresent(method, (same, now) -> now - count));
            // Keep-alives and access times are sent in the background.
            calls.keySet().removeIf(method -> method.contains("Sessions/") || method.contains("/Execute"));
            long requests = calls.values().stream().mapToLong(Long::longValue).sum();
            assertTrue(requests <= 1, "expected at most the version check: " + calls);
        }
    }

    @Test
    @SuppressWarnings("try") // The cluster serves until the end.
    void manyDownloadsAtOnceShareTheCache() throws IOException {
        int cacheBytes = 4 * BYTES;
        DownloadCache cache = new DownloadCache(cacheBytes);
        try (SupernodeServer supernode = MemorySupernode.start("127.0.0.1:0");
                MemoryCluster cluster = MemoryCluster.start("local", 3, List.of(supernode.address()));
                DbfsFileSystem fileSystem = DbfsFileSystem.connect(
                        MountConfig.of(List.of(supernode.address()), "test", "elsewhere", "test"),
                        new Channels(new RpcCounter()))) {
            FileStore files = new FileStore(fileSystem, cache, true);
            List<Download> running = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                FilePath path = FilePath.parse(ByteString.copyFromUtf8("/f" + i));
                upload(new Uploads(files), path);
                running.add(files.download(ServiceUser.ROOT, path));
            }

            running.forEach(file -> file.read(0, BYTES - 1));
            assertEquals(2L * BYTES, cache.bytes(), "half of the cache is for what is not complete");
            running.forEach(file -> file.read(BYTES - 1, 1));
            assertEquals(2L * BYTES, cache.bytes(), "downloads without room were collected all the same");
            running.forEach(Download::close);

            upload(new Uploads(files), PATH);
            Download interrupted = files.download(ServiceUser.ROOT, PATH);
            interrupted.read(0, 1);
            interrupted.close();
            assertEquals(2L * BYTES, cache.bytes(), "an interrupted download has kept its room");
            download(files);
            assertEquals(3L * BYTES, cache.bytes(), "there was room again");
        }
    }

    private static void upload(Uploads uploads, FilePath path) {
        Destination destination = new Destination(
                path,
                true,
                false,
                OptionalInt.empty(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                false,
                Optional.empty());
        try (Upload upload = uploads.begin(ServiceUser.ROOT, destination)) {
            upload.write(ByteString.copyFrom(new byte[BYTES]));
            upload.complete();
        }
    }

    private static void download(FileStore files) {
        try (Download file = files.download(ServiceUser.ROOT, PATH)) {
            long offset = 0;
            for (ByteString part = file.read(0, PART_BYTES); !part.isEmpty(); part = file.read(offset, PART_BYTES)) {
                offset += part.size();
            }
            assertEquals(BYTES, offset);
        }
    }
}
