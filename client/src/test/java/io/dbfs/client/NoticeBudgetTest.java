package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each notice makes the kernel discard the replies in flight, so a mount sends only those that invalidate something. */
final class NoticeBudgetTest {
    private static final int COMMITS = 10;

    private final RecordingKernel kernel = new RecordingKernel();
    private TestSystem system;
    private TestMount here;
    private TestMount there;

    @BeforeEach
    void start() throws IOException {
        system = new TestSystem();
        here = system.watchingMount();
        there = system.watchingMount();
        there.put("log", new byte[10]);
        there.put("marker", new byte[0]);
        here.stat("marker");
        here.fileSystem.attach(kernel);
    }

    @AfterEach
    void stop() {
        system.close();
    }

    @Test
    void remoteCommitsToAClosedFileCauseOneNotice() {
        InodeId inode = here.inode("log");
        commitRemotely();
        assertEquals(List.of(inode.toString()), noticesAbout(inode));
    }

    @Test
    void pagesAreNotDroppedAgainUnlessTheyHaveBeenReadAgain() {
        Fd reader = here.open("log", 0);
        commitRemotely();
        Await.until("the pages are dropped", () -> kernel.notices.contains(reader.inode() + "@0"));
        assertEquals(List.of(reader.inode().toString(), reader.inode() + "@0"), noticesAbout(reader.inode()));

        kernel.notices.clear();
        assertEquals(1, here.read(reader, 0, 1).length);
        commitRemotely();
        Await.until("the pages are dropped again", () -> kernel.notices.contains(reader.inode() + "@0"));
        here.close(reader);
    }

    @Test
    void theRootIsNotInvalidatedBeforeTheKernelHasItsAttributes() {
        here.fileSystem.getAttributes(Caller.ROOT, InodeId.ROOT, Optional.empty());
        there.fileSystem.setAttributes(
                Caller.ROOT, InodeId.ROOT, Optional.empty(), AttributeChange.NONE.withMode(0775));
        assertEquals(List.of(), noticesAbout(InodeId.ROOT));
    }

    private void commitRemotely() {
        Fd writer = there.open("log", TestMount.READ_WRITE);
        for (int i = 0; i < COMMITS; i++) {
            // Renews the subscription without giving the attributes to the kernel.
            here.fileSystem.getAttributes(Caller.ROOT, writer.inode(), Optional.empty());
            there.write(writer, 0, "x");
            there.fsync(writer);
        }
        there.close(writer);
    }

    private List<String> noticesAbout(InodeId inode) {
        there.unlink("marker");
        Await.until("the queued notices are sent", () -> kernel.notices.contains("#1/marker"));
        return kernel.notices.stream()
                .filter(notice -> notice.equals(inode.toString()) || notice.startsWith(inode + "@"))
                .toList();
    }
}
