package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.files.FileInfo;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.client.TransferProgress;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What clients do whose uploads wait for their turn. */
@Timeout(180)
final class WaitingUploadsTest extends GatewaySystem {
    private static final int UPLOADS = 100;
    /** Larger than the window that a gateway gives each client. */
    private static final byte[] BYTES = random(1_100_000);

    private static final long CALL_BYTES_MAX = 8 << 10;

    @Test
    void theyKeepTheirBytesUntilTheirTurnComes() throws Exception {
        gateway = newGateway(1, 2 * UPLOADS, Duration.ofHours(1));
        OpenUpload first = OpenUpload.begin(as(BOB), destination("/first"));
        awaitRequests(1, 0);
        ExecutorService threads = Executors.newCachedThreadPool();
        closed.add(0, threads::shutdownNow);
        List<Sender> senders = new ArrayList<>();
        List<Future<FileInfo>> sent = new ArrayList<>();
        for (int i = 0; i < UPLOADS; i++) {
            Sender sender = new Sender("/waiting" + i, client());
            senders.add(sender);
            sent.add(threads.submit(sender::send));
        }
        for (Sender sender : senders) {
            sender.waits.await();
        }

        for (Sender sender : senders) {
            assertEquals(0, sender.copied, sender.path);
        }
        long held = gateway.callBytes();
        assertTrue(held <= (UPLOADS + 1) * CALL_BYTES_MAX, held + " bytes held");
        first.complete();
        for (Future<FileInfo> one : sent) {
            assertEquals(BYTES.length, one.get().getSize());
        }
        for (Sender sender : senders) {
            assertEquals(1, sender.calls.get(), sender.path);
        }
    }

    private FilesClient client() {
        FilesClient client = new FilesClient(List.of("127.0.0.1:" + gateway.port()), ALICE, Duration.ofMinutes(1));
        closed.add(0, client);
        return client;
    }

    /** Uploads a file over a connection of its own. */
    private static final class Sender implements TransferProgress {
        private final String path;
        private final FilesClient client;
        private final CountDownLatch waits = new CountDownLatch(1);
        private volatile long copied;
        private final AtomicInteger calls = new AtomicInteger();

        Sender(String path, FilesClient client) {
            this.path = path;
            this.client = client;
        }

        FileInfo send() throws IOException {
            return client.upload(this::open, destination(path).build(), this);
        }

        private InputStream open(long offset) {
            calls.incrementAndGet();
            return new ByteArrayInputStream(BYTES, (int) offset, BYTES.length - (int) offset);
        }

        @Override
        public void copied(long bytes) {
            copied = bytes;
        }

        @Override
        public void waiting(int ahead) {
            waits.countDown();
        }
    }
}
