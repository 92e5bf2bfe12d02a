package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The kernel drops outdated pages only after it has received the reply to an open. Other programs must not read them meanwhile. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OutdatedPagesTest {
    private final AtomicInteger files = new AtomicInteger();
    private final RecordingKernel kernel = new RecordingKernel();
    private TestSystem system;
    private TestMount here;
    private TestMount there;
    private InodeId inode;

    enum Request {
        READ,
        WRITE,
        LOCK,
        FLUSH
    }

    @BeforeAll
    void start() throws IOException {
        system = new TestSystem();
        here = system.patientMount();
        there = system.patientMount();
        here.awaitStreams();
        here.fileSystem.attach(kernel);
    }

    @AfterAll
    void stop() {
        system.close();
    }

    @BeforeEach
    void overwriteACachedFileElsewhere() {
        String name = "file-" + files.incrementAndGet();
        here.put(name, "old".getBytes(StandardCharsets.UTF_8));
        inode = here.inode(name);
        Fd writer = there.open(name, TestMount.READ_WRITE);
        there.write(writer, 0, "new");
        there.close(writer);
    }

    private FileSystem.Opened open() {
        return here.fileSystem.open(Caller.ROOT, inode, TestMount.READ_WRITE);
    }

    private void send(Request request, FileSystem.Opened opened) {
        Fd fd = new Fd(inode, opened.handle());
        switch (request) {
            case READ -> assertEquals("new", here.text(fd));
            case WRITE -> here.write(fd, 0, "own");
            case LOCK ->
                here.fileSystem
                        .lock(LocksTest.owner(fd, 1), LocksTest.lock(false, 0, 0), false)
                        .ask(Caller.ROOT)
                        .join();
            case FLUSH -> here.fileSystem.flush(inode, fd.handle());
        }
    }

    private int dropsByNotice() {
        return Collections.frequency(kernel.notices, inode + "@0");
    }

    @ParameterizedTest
    @EnumSource
    void eachOpenDropsThePagesUntilOneOfThemHasReturned(Request request) {
        FileSystem.Opened first = open();
        assertFalse(first.keepCache());
        assertFalse(open().keepCache(), "the first open may not have returned yet");

        send(request, first);
        assertTrue(open().keepCache());
        assertEquals(0, dropsByNotice());
    }

    @Test
    void anOpenWhoseReplyWasNotDeliveredHasDroppedNothing() {
        here.fileSystem.release(inode, open().handle());
        assertFalse(open().keepCache());
    }

    @Test
    void aRequestOnAnEarlierHandleDoesNotShowThatThePagesAreDropped() {
        FileSystem.Opened earlier = openBeforeAnotherChange();
        assertFalse(open().keepCache());
        send(Request.FLUSH, earlier);
        assertFalse(open().keepCache());
    }

    @Test
    void aLockDropsThePagesUnlessTheOpenOfAnotherProgramHasReturned() {
        FileSystem.Opened earlier = openBeforeAnotherChange();
        assertFalse(open().keepCache());
        send(Request.LOCK, earlier);
        assertEquals(1, dropsByNotice());
        assertTrue(open().keepCache());
    }

    /** Opens the file, lets another mount change it again, and discards the record of the resulting notice. */
    private FileSystem.Opened openBeforeAnotherChange() {
        FileSystem.Opened earlier = open();
        send(Request.READ, earlier);
        Fd writer = new Fd(
                inode,
                there.fileSystem.open(Caller.ROOT, inode, TestMount.READ_WRITE).handle());
        there.write(writer, 0, "new");
        there.close(writer);
        Await.until("the notice about the change is sent", () -> dropsByNotice() == 1);
        kernel.notices.clear();
        return earlier;
    }
}
