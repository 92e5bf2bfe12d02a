package io.dbfs.cli.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.admin.check.LostReport;
import io.dbfs.admin.json.JsonText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Lost chunks as text and as JSON. */
class LostTextTest {
    private static final LostReport.Node A = new LostReport.Node(1, "a-disk1");
    private static final LostReport.Node B = new LostReport.Node(2, "b-disk1");
    private static final LostReport.Node C = new LostReport.Node(3, "c-disk1");
    private static final LostReport LOST = new LostReport(
            List.of(
                    new LostReport.Chunk(
                            "first", "000000000000000a", 8_388_608, List.of(A, B), List.of(), List.of(12L)),
                    new LostReport.Chunk("first", "000000000000000b", 10, List.of(A), List.of(C), List.of(12L, -1L))),
            Map.of(12L, List.of("/a/b", "/a/<c>")),
            true);

    @Test
    void peopleSeeTheChunkItsCopiesAndThePaths() {
        String text = LostText.render(LOST);
        assertTrue(
                text.lines()
                        .anyMatch(line -> line.contains("000000000000000a")
                                && line.contains("damaged or missing on a-disk1, b-disk1")
                                && line.contains("/a/b, /a/<c>")),
                text);
        assertTrue(
                text.lines().anyMatch(line -> line.contains("unreachable: c-disk1") && line.contains("no name")), text);
        assertEquals(
                "chunks lost: 2, in 2 files",
                LostText.summary(LOST).substring(0, "chunks lost: 2, in 2 files".length()));
    }

    @Test
    void aChunkThatOnlySnapshotsContainHasItsOwnRemedy() {
        LostReport.Chunk chunk = new LostReport.Chunk("first", "a", 10, List.of(A), List.of(), List.of());
        String summary = LostText.summary(new LostReport(List.of(chunk), Map.of(), true));
        assertTrue(summary.endsWith("run dbfs fsck to find the snapshots that contain them"), summary);
    }

    @Test
    void withoutLossesThereIsOneSentence() {
        assertEquals("No chunk is lost.\n", LostText.render(new LostReport(List.of(), Map.of(), true)));
    }

    @Test
    void programsReadTheSame() {
        JsonObject json =
                JsonParser.parseString(JsonText.of(LostText.view(LOST))).getAsJsonObject();
        assertTrue(json.get("complete").getAsBoolean());
        JsonObject second = json.getAsJsonArray("lost_chunks").get(1).getAsJsonObject();
        assertEquals("000000000000000b", second.get("chunk").getAsString());
        assertEquals(3, second.getAsJsonArray("silent_on").get(0).getAsInt());
        JsonObject file = second.getAsJsonArray("files").get(1).getAsJsonObject();
        assertEquals("18446744073709551615", file.get("inode").getAsString());
        assertEquals(0, file.getAsJsonArray("paths").size());
    }
}
