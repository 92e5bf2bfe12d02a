package io.dbfs.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.store.Buckets;
import io.dbfs.s3.store.ComputedMd5s;
import io.dbfs.s3.store.ObjectKey;
import io.dbfs.s3.store.StoredObject;
import io.dbfs.s3.store.UserTree;
import io.dbfs.services.path.FilePath;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ComputedMd5sTest extends BucketFixture {
    private StoredObject create(String key, int bytes) {
        writeFile(key, "");
        files.write(S3System.ALICE, path(key), 0, ByteString.copyFrom(random(bytes)));
        return open(key);
    }

    private StoredObject open(String key) {
        Buckets buckets = new Buckets(new UserTree(system.mount, S3System.ALICE), new FilePath(List.of()));
        return StoredObject.open(buckets.get(bucket), ObjectKey.parse(key));
    }

    private static Optional<String> expected(int bytes) {
        return Optional.of(HexFormat.of().formatHex(md5(random(bytes))));
    }

    @Test
    void aRequestThatRunsOutOfTimeIsContinuedByTheNext() {
        AtomicLong clock = new AtomicLong();
        ComputedMd5s md5s = new ComputedMd5s(
                MIB, () -> clock.addAndGet(Duration.ofSeconds(15).toNanos()));
        try (StoredObject object = create("k", MIB)) {
            assertEquals(
                    S3Error.SLOW_DOWN,
                    assertThrows(S3Exception.class, () -> md5s.compute(object)).error());
            assertEquals(Optional.empty(), md5s.cached(object));
            assertEquals(expected(MIB), md5s.compute(object));
        }
    }

    @Test
    void aRequestDoesNotWaitBeyondItsTimeForAnotherThatReadsTheSameFile() throws Exception {
        CompletableFuture<Void> reading = new CompletableFuture<>();
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        AtomicLong clock = new AtomicLong();
        ComputedMd5s md5s = new ComputedMd5s(MIB, () -> {
            long minutes = clock.incrementAndGet();
            // The first request checks its time after it has read the first piece.
            if (minutes == 2) {
                reading.complete(null);
                resumed.join();
            }
            return TimeUnit.MINUTES.toNanos(minutes);
        });
        try (StoredObject object = create("k", MIB);
                StoredObject same = open("k")) {
            FutureTask<S3Error> first = startFailing(md5s, object);
            try {
                reading.get(1, TimeUnit.MINUTES);
                assertEquals(S3Error.SLOW_DOWN, startFailing(md5s, same).get(1, TimeUnit.MINUTES));
            } finally {
                resumed.complete(null);
            }
            assertEquals(S3Error.SLOW_DOWN, first.get(1, TimeUnit.MINUTES));
        }
    }

    private static FutureTask<S3Error> startFailing(ComputedMd5s md5s, StoredObject object) {
        FutureTask<S3Error> request = new FutureTask<>(() ->
                assertThrows(S3Exception.class, () -> md5s.compute(object)).error());
        new Thread(request).start();
        return request;
    }

    @Test
    void aFileThatIsBeingWrittenHasNoMd5() {
        try (StoredObject object = create("k", 10)) {
            files.write(S3System.ALICE, path("k"), 0, ByteString.copyFromUtf8("new"));
            assertEquals(Optional.empty(), new ComputedMd5s(MIB, () -> 0).compute(object));
        }
    }

    @Test
    void smallFilesDoNotEvictALargerOne() {
        ComputedMd5s md5s = new ComputedMd5s(1024, () -> 0);
        try (StoredObject larger = create("k", MIB)) {
            assertEquals(expected(MIB), md5s.compute(larger));
            for (int bytes = 0; bytes < 8; bytes++) {
                try (StoredObject small = create("small-" + bytes, bytes)) {
                    assertEquals(expected(bytes), md5s.compute(small));
                    assertEquals(expected(bytes), md5s.cached(small));
                }
            }
            assertEquals(expected(MIB), md5s.cached(larger));
        }
    }
}
