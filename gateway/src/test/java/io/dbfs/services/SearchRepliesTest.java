package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.files.SearchReply;
import io.dbfs.files.SearchRequest;
import io.dbfs.proto.FindQuery;
import io.dbfs.proto.FindRequest;
import io.dbfs.proto.Viewer;
import io.dbfs.services.path.ServiceUser;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How a gateway makes its replies from the pages of the index. */
@Timeout(120)
final class SearchRepliesTest extends SearchSystem {
    @Test
    void repliesGoOnBehindNamesThatAreLeftOut() {
        InodeId hidden = mount.makeDirectory(ALICES, InodeId.ROOT, Name.of("hidden"), 0700)
                .attributes()
                .inode();
        List<String> visible = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            boolean shows = i % 10 == 3;
            file(ALICES, shows ? InodeId.ROOT : hidden, "f" + i);
            if (shows) {
                visible.add("/f" + i);
            }
        }

        assertEquals(visible, all(BOB, SearchRequest.newBuilder().setLimit(4)));
        assertEquals(visible, all(BOB, SearchRequest.newBuilder().setLimit(1)));
        assertEquals(100, all("0:0", SearchRequest.newBuilder().setLimit(7)).size());
    }

    @Test
    void aReplyWithLongPathsEndsEarlyAndTheNextOneContinuesIt() {
        InodeId deep = InodeId.ROOT;
        for (int i = 0; i < 60; i++) {
            deep = directory(ALICES, deep, "d".repeat(250), 0755);
        }
        for (int i = 0; i < 100; i++) {
            file(ALICES, deep, "f" + i);
        }
        SearchRequest.Builder request = SearchRequest.newBuilder().setLimit(1000);

        int bytes = search.find(user(ALICE), request.build()).getSerializedSize();
        List<String> all = all(ALICE, request);

        assertTrue(bytes < 1_100_000, bytes + " bytes");
        assertEquals(160, all.size());
        assertEquals(160, all.stream().distinct().count());
    }

    @Test
    void oneReplyTakesTenPagesAtMost() {
        InodeId hidden = mount.makeDirectory(ALICES, InodeId.ROOT, Name.of("hidden"), 0700)
                .attributes()
                .inode();
        for (int i = 0; i < 30; i++) {
            file(ALICES, hidden, "f" + i);
        }

        SearchReply reply = search.find(
                user(BOB), SearchRequest.newBuilder().setLimit(2).setFresh(true).build());

        assertEquals(0, reply.getFilesCount());
        assertTrue(!reply.getNext().isEmpty());
        assertEquals(10, index.requests.size());
        assertEquals(1, index.requests.stream().filter(FindRequest::getFresh).count());
    }

    @Test
    void theIndexIsToldWhoAsksForWhat() {
        InodeId below = directory(ALICES, InodeId.ROOT, "d", 0755);
        SearchRequest.Builder request = SearchRequest.newBuilder()
                .setBelow(bytes("/d"))
                .setText(bytes("x"))
                .setOwner(0)
                .setMaxSize(5)
                .setLimit(3);

        search.find(user(ALICE), request.build());
        search.find(ServiceUser.ROOT, request.build());

        FindRequest asked = FindRequest.newBuilder()
                .setQuery(FindQuery.newBuilder()
                        .setBelow(below.value())
                        .setText(bytes("x"))
                        .setUid(0)
                        .setMaxSize(5))
                .setLimit(3)
                .setViewer(Viewer.newBuilder().setUid(1000).addGids(100))
                .build();
        assertEquals(List.of(asked, asked.toBuilder().clearViewer().build()), index.requests);
    }

    @Test
    void anotherSupernodeAnswersForOneThatCannot() throws IOException {
        directory(ALICES, InodeId.ROOT, "d", 0755);
        String gone;
        MemoryIndex built = new MemoryIndex();
        closed.add(0, built);
        built.refuse(Errno.EAGAIN);
        try (MemoryIndex stopped = new MemoryIndex()) {
            gone = stopped.address();
        }

        search = search(gone, built.address(), index.address());
        assertEquals(List.of("/d"), all(ALICE, SearchRequest.newBuilder()));
        assertEquals(List.of("/d"), all(ALICE, SearchRequest.newBuilder()));
        assertEquals(1, built.requests.size());
        search = search(gone, built.address());
        assertRefused(Errno.EAGAIN, SearchRequest.newBuilder());
        search = search(gone);
        assertRefused(Errno.ETIMEDOUT, SearchRequest.newBuilder());
        index.refuse(Errno.EINVAL);
        search = search(index.address(), built.address());
        assertRefused(Errno.EINVAL, SearchRequest.newBuilder());
    }

    @Test
    void aCursorBelongsToItsSearch() {
        directory(ALICES, InodeId.ROOT, "a", 0755);
        directory(ALICES, InodeId.ROOT, "b", 0755);
        SearchRequest.Builder request =
                SearchRequest.newBuilder().setText(bytes("x")).setLimit(1);
        String cursor = search.find(ServiceUser.ROOT, request.build()).getNext();

        assertEquals(
                List.of("/b"),
                all(BOB, request.clone().setCursor(cursor).setLimit(5).setFresh(true)));
        assertRefused(Errno.EINVAL, request.clone().setCursor(cursor).setText(bytes("y")));
        assertRefused(Errno.EINVAL, request.clone().setCursor(cursor).setDescending(true));
        assertRefused(Errno.EINVAL, request.clone().setCursor(cursor).setBelow(bytes("/a")));
    }

    @Test
    void oneUserGetsHalfOfTheSearchesOfAGateway() throws Exception {
        CountDownLatch released = new CountDownLatch(1);
        MemoryIndex slow = new MemoryIndex(released);
        closed.add(0, slow);
        search = search(slow.address());
        List<CompletableFuture<SearchReply>> running = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            running.add(startSearch(ALICE));
        }
        Await.until("16 searches are running", () -> slow.requests.size() == 16);

        assertRefused(Errno.EAGAIN, SearchRequest.newBuilder());
        running.add(startSearch(BOB));
        Await.until("the search of another user is running", () -> slow.requests.size() == 17);

        released.countDown();
        running.forEach(CompletableFuture::join);
        assertEquals(List.of(), all(ALICE, SearchRequest.newBuilder()));
    }

    private CompletableFuture<SearchReply> startSearch(String caller) {
        return CompletableFuture.supplyAsync(
                () -> search.find(user(caller), SearchRequest.getDefaultInstance()), task -> new Thread(task).start());
    }
}
