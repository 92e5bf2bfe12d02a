package io.dbfs.test.posix;

import static io.dbfs.test.posix.Check.ok;
import static io.dbfs.test.posix.Place.ROOT;
import static io.dbfs.test.posix.libc.Constants.O_RDONLY;
import static io.dbfs.test.posix.libc.Constants.O_WRONLY;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.test.posix.libc.LibC;
import io.dbfs.test.posix.libc.User;
import io.dbfs.testing.Concurrently;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** New permissions apply on a second mount while the first one keeps changing the same inode. */
@ExtendWith(Pair.Resolver.class)
@Timeout(value = 300, unit = TimeUnit.SECONDS)
final class SharedAttributesTest {
    private static final int ROUNDS = 100;

    @Test
    void chmodAppliesToAFileThatIsBeingWritten(Pair pair) {
        Files.create(pair.here().at("log"));
        int descriptor = ok(ROOT.open(pair.here().at("log"), O_WRONLY));
        checkEachChmod(pair, "log", () -> {
            ok(ROOT.pwrite(descriptor, new byte[1], 0));
            ok(ROOT.fsync(descriptor));
        });
        ok(ROOT.close(descriptor));
    }

    @Test
    void chmodAppliesToADirectoryThatIsBeingChanged(Pair pair) {
        ok(ROOT.mkdir(pair.here().at("busy"), 0755));
        checkEachChmod(pair, "busy", () -> ok(ROOT.utimens(pair.here().at("busy"), 1, 1, 0)));
    }

    private static void checkEachChmod(Pair pair, String name, Runnable change) {
        LibC user = LibC.as(User.ALICE);
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<Void> changes = Concurrently.run(() -> {
            while (!done.get()) {
                change.run();
            }
        });
        try {
            for (int round = 0; round < ROUNDS; round++) {
                boolean allowed = round % 2 == 0;
                ok(ROOT.chmod(pair.here().at(name), allowed ? 0755 : 0700));
                int descriptor = user.open(pair.there().at(name), O_RDONLY);
                if (descriptor >= 0) {
                    ok(user.close(descriptor));
                }
                assertEquals(allowed, descriptor >= 0, "round " + round + ": open returned " + descriptor);
            }
        } finally {
            done.set(true);
            changes.join();
        }
    }
}
