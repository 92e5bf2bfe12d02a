package io.dbfs.test.services;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.Role;
import io.dbfs.files.Destination;
import io.dbfs.files.FileInfo;
import io.dbfs.services.client.ClientAccess;
import io.dbfs.services.client.FilesClient;
import io.dbfs.test.harness.DefaultSystem;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.LoopbackSystem.GatewayProcess;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.testing.Seeds;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uploads and downloads go on by themselves when a process that serves them is killed in their middle. */
@Timeout(600)
final class TransferFaultsIT {
    private static final int COPIES = 4;
    private static final int BYTES_MIN = 3_000_000;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<GatewayProcess> gateways = new ArrayList<>();
    private final Map<ByteString, byte[]> files = new TreeMap<>(ByteString.unsignedLexicographicalComparator());
    private final Deployment system = DefaultSystem.get();
    private String directory;
    private FilesClient client;
    private SplittableRandom random;

    @BeforeEach
    void start() throws IOException {
        long seed = Seeds.ofRun();
        System.out.println("seed " + seed);
        random = new SplittableRandom(seed);
        directory = "/" + DefaultSystem.newDirectory().getFileName();
        for (int i = 1; i <= 2; i++) {
            // What a download has not sent is still at the nodes.
            GatewayProcess gateway = system.gateway("gateway" + i, "download_cache: 0B", "fetch_parallel: 1");
            gateway.process().start();
            gateways.add(gateway);
        }
        client = new FilesClient(
                gateways.stream().map(GatewayProcess::address).toList(),
                ClientAccess.of("0:0", system.security().open(Role.ADMIN)),
                Duration.ofMinutes(2));
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
        client.close();
        gateways.forEach(gateway -> gateway.process().close());
        system.restart();
    }

    @Test
    void everyTransferCompletesWhateverIsKilled() throws Exception {
        for (int i = 0; i < COPIES; i++) {
            upload(directory + "/first" + i, bytes(), new Halfway(1));
        }
        copyWhileKilled("gateway", gateways.get(0).process());
        copyWhileKilled("node", system.leadingNode());
        copyWhileKilled("supernode", system.leadingSupernode());
    }

    private void copyWhileKilled(String what, ServerProcess killed) throws Exception {
        Halfway halfway = new Halfway(2 * COPIES);
        List<Future<?>> copies = new ArrayList<>();
        List.copyOf(files.entrySet()).stream()
                .limit(COPIES)
                .forEach(file -> copies.add(threads.submit(() -> {
                    assertArrayEquals(file.getValue(), download(file.getKey(), halfway));
                    return null;
                })));
        Map<String, Integer> sizes = new TreeMap<>();
        for (int i = 0; i < COPIES; i++) {
            byte[] bytes = bytes();
            String path = directory + "/" + what + i;
            copies.add(threads.submit(call(() -> upload(path, bytes, halfway))));
            sizes.put(path, bytes.length);
        }
        AtomicBoolean done = new AtomicBoolean();
        Future<?> reader = threads.submit(() -> watch(sizes, done));
        halfway.awaitAll(copies);

        killed.kill();
        halfway.open();

        for (Future<?> copy : copies) {
            copy.get();
        }
        done.set(true);
        reader.get();
        killed.start();
        system.awaitHealthy();
        for (Map.Entry<ByteString, byte[]> file : files.entrySet()) {
            assertArrayEquals(file.getValue(), download(file.getKey(), new Halfway(1)), file.getKey()::toStringUtf8);
        }
        assertEquals(List.of(), client.transfers());
    }

    private static Callable<Object> call(Callable<?> task) {
        return task::call;
    }

    /** Each file is not there, or all of it. */
    private void watch(Map<String, Integer> sizes, AtomicBoolean done) {
        while (!done.get()) {
            try {
                client.list(ByteString.copyFromUtf8(directory), false, found -> {
                    String path = found.getPath().toStringUtf8();
                    assertEquals(sizes.getOrDefault(path, (int) found.getSize()), (int) found.getSize(), path);
                });
            } catch (StatusRuntimeException e) {
                // The gateway was killed in the middle of the listing.
                assertEquals(Status.Code.ABORTED, e.getStatus().getCode(), e.toString());
            }
        }
    }

    private FileInfo upload(String path, byte[] bytes, Halfway halfway) throws IOException {
        Destination destination = Destination.newBuilder()
                .setPath(ByteString.copyFromUtf8(path))
                .setSize(bytes.length)
                .build();
        FileInfo sent = client.upload(offset -> source(bytes, (int) offset, halfway), destination, count -> {});
        synchronized (files) {
            files.put(destination.getPath(), bytes);
        }
        return sent;
    }

    private static InputStream source(byte[] bytes, int offset, Halfway halfway) {
        return new ByteArrayInputStream(bytes, offset, bytes.length - offset) {
            @Override
            public synchronized int read(byte[] target, int start, int count) {
                if (pos > bytes.length / 2) {
                    halfway.reached(bytes);
                }
                return super.read(target, start, Math.min(count, 100_000));
            }
        };
    }

    private byte[] download(ByteString path, Halfway halfway) throws IOException {
        ByteArrayOutputStream target = new ByteArrayOutputStream();
        Object self = new Object();
        client.download(path, 0, target, received -> {
            if (received > BYTES_MIN / 2) {
                halfway.reached(self);
            }
        });
        return target.toByteArray();
    }

    private byte[] bytes() {
        byte[] bytes = new byte[BYTES_MIN + random.nextInt(3_000_000)];
        random.nextBytes(bytes);
        return bytes;
    }
}
