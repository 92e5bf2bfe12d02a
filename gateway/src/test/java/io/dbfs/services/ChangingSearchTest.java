package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.files.SearchOrder;
import io.dbfs.files.SearchReply;
import io.dbfs.files.SearchRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Searches in the supernode's index while their results change. */
@Timeout(120)
final class ChangingSearchTest extends RestoreSystem {
    private static final List<String> FILES =
            IntStream.range(0, 6).mapToObj(at -> "/f" + at).toList();

    /** Is never changed, and is the last in every order. */
    private static final String LAST = "/z";

    @BeforeEach
    void fill() {
        FILES.forEach(path -> upload(as(ALICE), destination(path), new byte[1]));
        upload(as(ALICE), destination(LAST).setMtimeNanos(Long.MAX_VALUE / 2), new byte[1000]);
        // The client retries until the index is built.
        client(ALICE).search(SearchRequest.getDefaultInstance(), file -> false);
    }

    @Test
    void aSearchEndsAlthoughEachResultIsRenamed() {
        assertEnds(
                SearchRequest.newBuilder(),
                path -> update(as(ALICE), path, file -> file.setRename(bytes(later(path)))));
    }

    @Test
    void aSearchEndsAlthoughEachResultIsCopied() {
        assertEnds(SearchRequest.newBuilder(), path -> upload(as(ALICE), destination(later(path)), new byte[1]));
    }

    @Test
    void aSearchBySizeEndsAlthoughEachResultGrows() {
        assertEnds(SearchRequest.newBuilder().setOrder(SearchOrder.BY_SIZE), this::append);
    }

    @Test
    void aSearchByTimeEndsAlthoughEachResultIsWritten() {
        assertEnds(SearchRequest.newBuilder().setOrder(SearchOrder.BY_MTIME), this::append);
    }

    @Test
    void filesThatAreWrittenBeforeTheSearchReachesThemAreFound() {
        assertEnds(SearchRequest.newBuilder(), path -> FILES.forEach(this::append));
    }

    private void assertEnds(SearchRequest.Builder request, Consumer<String> action) {
        List<String> seen = new ArrayList<>();
        request.setLimit(3).setFresh(true);
        do {
            SearchReply reply = as(ALICE).search(request.build());
            List<String> page = reply.getFilesList().stream()
                    .map(file -> file.getPath().toStringUtf8())
                    .toList();
            seen.addAll(page);
            assertTrue(seen.size() <= 4 * FILES.size(), "the search does not end");
            page.stream().filter(path -> !path.equals(LAST)).forEach(action);
            request.setCursor(reply.getNext());
        } while (!request.getCursor().isEmpty());
        assertEquals(FILES, seen.subList(0, FILES.size()));
        assertEquals(seen.size() - 1, seen.indexOf(LAST));
    }

    private void append(String path) {
        update(as(ALICE), path, file -> file.setAppend(bytes("x")));
    }

    private static String later(String path) {
        return "/n" + path.substring(1);
    }
}
