package io.dbfs.common.concurrent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

@Timeout(60)
final class DaemonThreadsTest {
    @Test
    void threadsAreNumberedDaemons() {
        ThreadFactory threads = DaemonThreads.factory("worker");
        assertEquals("worker-1", threads.newThread(() -> {}).getName());
        Thread second = threads.newThread(() -> {});
        assertEquals("worker-2", second.getName());
        assertTrue(second.isDaemon());
    }

    @Test
    void whatEndsAThreadIsLoggedWithItsName() throws InterruptedException {
        Logger log = (Logger) LoggerFactory.getLogger(DaemonThreads.class);
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        log.addAppender(logged);
        try {
            Thread thread = DaemonThreads.create("doomed", () -> {
                throw new IllegalStateException("expected by this test");
            });
            thread.start();
            thread.join();
        } finally {
            log.detachAppender(logged);
        }
        assertEquals(1, logged.list.size());
        assertTrue(logged.list.get(0).getFormattedMessage().contains("doomed"));
        assertEquals(
                "expected by this test", logged.list.get(0).getThrowableProxy().getMessage());
    }
}
