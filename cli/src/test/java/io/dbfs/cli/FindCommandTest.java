package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.dbfs.common.ExitCode;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FileType;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.SearchOrder;
import io.dbfs.files.SearchReply;
import io.dbfs.files.SearchRequest;
import io.dbfs.files.SearchedTag;
import io.dbfs.rpc.RpcServer;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What {@code dbfs find} asks a gateway, and how it shows the answer. */
@Timeout(120)
final class FindCommandTest {
    private static final long DAY_NANOS = 86_400_000_000_000L;

    private final List<SearchRequest> requests = new CopyOnWriteArrayList<>();
    private final List<ByteString> files = new CopyOnWriteArrayList<>();
    private RpcServer gateway;

    @BeforeEach
    void start() throws IOException {
        gateway = RpcServer.start("127.0.0.1:0", List.of(new Files().bindService()), Runnable::run);
    }

    @AfterEach
    void stop() {
        gateway.close();
    }

    /** Finds all files, whatever it is asked for. */
    private final class Files extends FilesGrpc.FilesImplBase {
        @Override
        public void search(SearchRequest request, StreamObserver<SearchReply> client) {
            requests.add(request);
            int from = request.getCursor().isEmpty() ? 0 : Integer.parseInt(request.getCursor());
            int to = Math.min(files.size(), from + request.getLimit());
            SearchReply.Builder reply = SearchReply.newBuilder().setNext(to < files.size() ? String.valueOf(to) : "");
            files.subList(from, to)
                    .forEach(path -> reply.addFiles(
                            FileInfo.newBuilder().setPath(path).setSize(5).setType(FileType.REGULAR)));
            client.onNext(reply.build());
            client.onCompleted();
        }
    }

    private CommandRun find(String... arguments) {
        List<String> all = new ArrayList<>(List.of("find", "--at", "127.0.0.1:" + gateway.port(), "--timeout", "1m"));
        all.addAll(List.of(arguments));
        return CommandRun.of(all.toArray(String[]::new));
    }

    @Test
    void conditionsAreThoseOfTheService() {
        CommandRun run = find(
                "Report",
                "--name",
                "*.PDF",
                "-i",
                "--below",
                "/a//b/",
                "--owner",
                "7",
                "--group",
                "root",
                "--type",
                "f,l",
                "--larger",
                "10MiB",
                "--smaller",
                "1GiB",
                "--newer",
                "2026-01-31T12:00:00Z",
                "--older",
                "2026-02-28T12:00:00.5Z",
                "--tag",
                "state=final",
                "--tag",
                "draft",
                "--tag",
                "empty=",
                "--sort",
                "size",
                "--reverse",
                "--limit",
                "10",
                "--fresh");

        assertEquals(new CommandRun(0, "", List.of()), run);
        SearchRequest expected = SearchRequest.newBuilder()
                .setText(bytes("Report"))
                .setName(bytes("*.PDF"))
                .setIgnoreCase(true)
                .setBelow(bytes("/a/b"))
                .setOwner(7)
                .setGroup(0)
                .addTypes(FileType.REGULAR)
                .addTypes(FileType.SYMLINK)
                .setMinSize(10 << 20)
                .setMaxSize(1 << 30)
                .setModifiedFromNanos(1_769_860_800_000_000_000L)
                .setModifiedToNanos(1_772_280_000_500_000_000L)
                .addTags(SearchedTag.newBuilder().setKey("state").setValue(bytes("final")))
                .addTags(SearchedTag.newBuilder().setKey("draft"))
                .addTags(SearchedTag.newBuilder().setKey("empty").setValue(ByteString.EMPTY))
                .setOrder(SearchOrder.BY_SIZE)
                .setDescending(true)
                .setLimit(11)
                .setFresh(true)
                .build();
        assertEquals(List.of(expected), requests);
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    @Test
    void timesMayBeGivenAsHowLongAgo() {
        find("--older", "1d", "--newer", "3w");

        SearchRequest request = requests.get(0);
        long between = request.getModifiedToNanos() - request.getModifiedFromNanos();
        assertEquals(20 * DAY_NANOS, between);
    }

    @Test
    void eachFileIsALine() {
        files.add(bytes("/a b"));
        files.add(bytes("/caf\u00e9/\\"));
        files.add(bytes("/\u00e9").concat(ByteString.copyFrom(new byte[] {(byte) 0xff, 'x', (byte) 0xc3})));

        assertEquals("/a b\n/caf\u00e9/\\\n/\u00e9\udcffx\udcc3\n", find().out());
        List<String> lines = find("--json").out().lines().toList();
        assertEquals(3, lines.size());
        assertEquals(
                "/\u00e9\\xffx\\xc3",
                JsonParser.parseString(lines.get(2))
                        .getAsJsonObject()
                        .get("path")
                        .getAsString());
    }

    @Test
    void thereIsAHintWhenThereIsMore() {
        for (int i = 0; i < 2001; i++) {
            files.add(bytes("/" + i));
        }

        CommandRun some = find();
        assertEquals(1000, some.out().lines().count());
        assertEquals(List.of("dbfs: there are more than 1000 results (see --limit)"), some.err());
        assertEquals(0, some.status());
        assertEquals(2001, find("--limit", "0").out().lines().count());
        CommandRun exact = find("--limit", "2001");
        assertEquals(2001, exact.out().lines().count());
        assertEquals(List.of(), exact.err());
        assertTrue(requests.stream().allMatch(request -> request.getLimit() <= 1000));
    }

    @Test
    void whatMakesNoSenseIsRefusedWithOneLine() {
        refused("--limit: -1 (expected: 0 or more)", "--limit", "-1");
        refused("--sort: colour (expected: name, size or time)", "--sort", "colour");
        refused("--type: x (expected: f, d or l)", "--type", "x");
        refused("--larger: big (expected: a size, such as 10MiB)", "--larger", "big");
        refused("--newer: 'yesterday' (expected: an age", "--newer", "yesterday");
        refused("--older: '999999999999d' (expected: an age", "--older", "999999999999d");
        refused("--tag: '=x' (expected: NAME or NAME=VALUE)", "--tag", "=x");
        refused("--owner: no such user (expected: a user of this host", "--owner", "no such user");
        refused("--group: no such group (expected: a group of this host", "--group", "no such group");
        refused("unexpected argument: b", "a", "b");
        assertEquals(List.of(), requests);
    }

    private void refused(String part, String... arguments) {
        CommandRun run = find(arguments);
        assertEquals(ExitCode.USAGE, run.status(), run.err().toString());
        assertEquals(1, run.err().size(), run.err().toString());
        assertTrue(run.err().get(0).contains(part), run.err().get(0));
    }

    @Test
    void anOperandWithWildcardsIsAPatternAndAPathIsADirectory() {
        find("*.csv");
        find("/reports", "--name", "a*");
        assertEquals("*.csv", requests.get(0).getName().toStringUtf8());
        assertTrue(requests.get(0).getIgnoreCase() && requests.get(0).getText().isEmpty());
        assertEquals("/reports", requests.get(1).getBelow().toStringUtf8());
        assertTrue(requests.get(1).getText().isEmpty());
        assertEquals(2, find("reports/2026").status());
    }

    @Test
    void sizeTakesASignAsInFind() {
        find("--size", "+5K", "--size=-1M");
        assertEquals(5 * 1024 + 1, requests.get(0).getMinSize());
        assertEquals(1024 * 1024 - 1, requests.get(0).getMaxSize());
    }

    @Test
    void anOperandThatIsProbablyNoNameGetsAdvice() {
        assertTrue(find("--newer", "2026-12-25", "12:00").err().toString().contains("in quotes"));
        assertTrue(find(".").err().toString().contains("--below DIR"));
        assertEquals(List.of(), find("12:00", "--sort", "SIZE").err());
    }
}
