package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.files.FileType;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.SearchRequest;
import io.dbfs.files.SearchedTag;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Searches that make no sense are refused before any index is asked. */
@Timeout(120)
final class SearchInputTest extends GatewaySystem {
    @Test
    void whatMakesNoSenseIsRefusedWithOneMessage() {
        Map<String, UnaryOperator<SearchRequest.Builder>> refused = new LinkedHashMap<>();
        refused.put("text of 256 bytes (expected: <= 255)", search -> search.setText(bytes("x".repeat(256))));
        refused.put(
                "name of 1000000 bytes (expected: <= 1024)", search -> search.setName(bytes("*".repeat(1_000_000))));
        refused.put("text: 'a/b' (expected: a name without / or NUL)", search -> search.setText(bytes("a/b")));
        refused.put(
                "min_size: 2 (expected: <= max_size, which is 1)",
                search -> search.setMinSize(2).setMaxSize(1));
        refused.put(
                "modified_from_nanos: 2 (expected: <= modified_to_nanos, which is 1)",
                search -> search.setModifiedFromNanos(2).setModifiedToNanos(1));
        refused.put("limit: 1001 (expected: 1 to 1000)", search -> search.setLimit(1001));
        refused.put("limit: 4294967295 (expected: 1 to 1000)", search -> search.setLimit(-1));
        refused.put("tags: 17 (expected: <= 16)", search -> {
            for (int i = 0; i < 17; i++) {
                search.addTags(SearchedTag.newBuilder().setKey("k" + i));
            }
            return search;
        });
        refused.put(
                "tag with a key of 0 bytes (expected: 1 to 246)",
                search -> search.addTags(SearchedTag.getDefaultInstance()));
        refused.put("types: UNRECOGNIZED (expected: REGULAR", search -> search.addTypesValue(77));
        refused.put(
                "types: FILE_TYPE_UNSPECIFIED (expected: REGULAR",
                search -> search.addTypes(FileType.FILE_TYPE_UNSPECIFIED));
        refused.put("order: unknown (expected: BY_NAME", search -> search.setOrderValue(77));
        refused.put(
                "path: 'relative' (expected: a path that begins with /)", search -> search.setBelow(bytes("relative")));
        refused.put("cursor: 'nonsense' (expected: `next`", search -> search.setCursor("nonsense"));
        refused.put("cursor: 'S' (expected: `next`", search -> search.setCursor("S"));
        refused.put("cursor: 'AAAAAAAAAAAAAAAAAAAA' (expected: `next`", search -> search.setCursor("A".repeat(20)));
        refused.put("cursor: 'SAAAAAAAAAAA' (expected: `next`", search -> search.setCursor("SAAAAAAAAAAA"));

        FilesGrpc.FilesBlockingStub alice = as(ALICE);
        refused.forEach((message, change) -> {
            SearchRequest request = change.apply(SearchRequest.newBuilder()).build();
            StatusRuntimeException failure =
                    assertThrows(StatusRuntimeException.class, () -> alice.search(request), message);
            assertEquals(Status.Code.INVALID_ARGUMENT, failure.getStatus().getCode(), failure.toString());
            assertTrue(String.valueOf(failure.getStatus().getDescription()).startsWith(message), failure.toString());
        });
        assertFails(
                Status.Code.NOT_FOUND,
                "ENOENT",
                () -> alice.search(
                        SearchRequest.newBuilder().setBelow(bytes("/missing")).build()));
    }
}
