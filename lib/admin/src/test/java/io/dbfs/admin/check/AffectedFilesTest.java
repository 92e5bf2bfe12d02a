package io.dbfs.admin.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.admin.tree.TreeServers;
import io.dbfs.common.Progress;
import io.dbfs.common.text.ByteText;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.DirectoryPart;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.ReadTreeReply;
import io.dbfs.proto.ReadTreeRequest;
import io.dbfs.proto.RollbackStatus;
import io.dbfs.proto.StatReply;
import io.dbfs.proto.StatRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class AffectedFilesTest {
    private static final int NAMES = 60_000;

    /** A directory in which every file has two names. A file's birth time is its number, and even files have contents. */
    private static final class Servers implements TreeServers {
        int stats;

        @Override
        public ReadTreeReply readTree(ReadTreeRequest request) {
            DirectoryPart.Builder part = DirectoryPart.newBuilder().setEnd(true);
            for (int at = 0; at < NAMES; at++) {
                part.addEntriesBuilder()
                        .setName(name(at))
                        .getInodeBuilder()
                        .setId(at / 2)
                        .setBirthNanos(at / 2)
                        .setType(InodeType.REGULAR)
                        .setHomeCluster(1);
            }
            return ReadTreeReply.newBuilder().addParts(part).build();
        }

        @Override
        public StatReply stat(int homeCluster, StatRequest request) {
            stats++;
            StatReply.Builder reply = StatReply.newBuilder();
            request.getInodesList().forEach(inode -> reply.addFilesBuilder().setExists(inode % 2 == 0));
            return reply.build();
        }
    }

    private static ByteString name(int number) {
        return ByteString.copyFrom("ÿ\n" + number, StandardCharsets.ISO_8859_1);
    }

    @Test
    void filesFromTheGapOfAFailoverAreReported() {
        ClusterStatus.Builder home = ClusterStatus.newBuilder();
        home.getPairBuilder().addGapsBuilder().setFromNanos(3).setToNanos(5);
        List<ByteString> found = new ArrayList<>();

        try (Progress.Step step = Progress.SILENT.start("names", NAMES)) {
            new AffectedFiles(
                            new Servers(),
                            new LostPeriods(Map.of(
                                    1, RollbackAdmin.failovers(home.build()).toList())),
                            Set.of(),
                            path -> found.add(ByteText.encode(path).substring(1)),
                            step)
                    .run(Inode.getDefaultInstance());
        }

        assertEquals(List.of(name(6), name(7), name(10), name(11)), found);
    }

    @Test
    void everyNameIsReportedByteForByteWithFewRequests() {
        Servers servers = new Servers();
        RollbackStatus lost = RollbackStatus.newBuilder()
                .setLostFromNanos(1000)
                .setLostUntilNanos(26_000)
                .build();
        List<ByteString> found = new ArrayList<>();

        try (Progress.Step step = Progress.SILENT.start("names", NAMES)) {
            new AffectedFiles(
                            servers,
                            new LostPeriods(Map.of(1, List.of(lost))),
                            Set.of(4L),
                            path -> found.add(ByteText.encode(path).substring(1)),
                            step)
                    .run(Inode.getDefaultInstance());
        }

        assertEquals(
                IntStream.concat(
                                IntStream.of(8, 9),
                                IntStream.range(2000, 52_000).filter(at -> at / 2 % 2 == 1))
                        .mapToObj(AffectedFilesTest::name)
                        .toList(),
                found);
        assertEquals(50, servers.stats);
    }
}
