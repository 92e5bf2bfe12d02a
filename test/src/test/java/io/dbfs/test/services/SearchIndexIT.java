package io.dbfs.test.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Refusals;
import io.dbfs.common.security.Role;
import io.dbfs.proto.FindQuery;
import io.dbfs.proto.FindReply;
import io.dbfs.proto.FindRequest;
import io.dbfs.proto.FoundName;
import io.dbfs.proto.SearchIndexGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.DefaultSystem;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.LoopbackSystem.GatewayProcess;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The search indexes of a running system: current, the same at each supernode process, and never a loss. */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
final class SearchIndexIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Deployment deployment = DefaultSystem.get();
    private Path directory;
    private long directoryInode;
    private Channels channels;

    @BeforeEach
    void start() throws IOException {
        directory = DefaultSystem.newDirectory();
        directoryInode = (long) Files.getAttribute(directory, "unix:ino");
        channels = new Channels(deployment.security().open(Role.GATEWAY));
    }

    @AfterEach
    void stop() {
        channels.close();
        deployment.restart();
    }

    /** The reply of one supernode process; empty while its index is not ready. */
    private Optional<FindReply> ask(String supernode, FindQuery.Builder query) {
        try {
            FindReply reply = SearchIndexGrpc.newBlockingStub(channels.control(supernode))
                    .withDeadlineAfter(60, TimeUnit.SECONDS)
                    .find(FindRequest.newBuilder()
                            .setQuery(query.setBelow(directoryInode))
                            .setLimit(1000)
                            .setFresh(true)
                            .build());
            return Optional.of(reply).filter(found -> !Refusals.refused(found.getRefusal()));
        } catch (StatusRuntimeException e) {
            return Optional.empty();
        }
    }

    /** Asks each supernode process for everything that was acknowledged before. */
    private void expect(FindQuery.Builder query, String... names) {
        for (String supernode : deployment.supernodeAddresses()) {
            FindReply[] found = new FindReply[1];
            Await.until("an answer of " + supernode, PATIENCE, () -> {
                ask(supernode, query).ifPresent(reply -> found[0] = reply);
                return found[0] != null;
            });
            assertEquals(
                    List.of(names),
                    found[0].getNamesList().stream()
                            .map(FoundName::getName)
                            .map(ByteString::toStringUtf8)
                            .toList(),
                    () -> supernode + "\n" + deployment.logs());
        }
    }

    private static FindQuery.Builder text(String text) {
        return FindQuery.newBuilder().setText(ByteString.copyFromUtf8(text));
    }

    private void run(String script) {
        Shell.run(directory, script);
    }

    @Test
    void whatProgramsHaveDoneIsFoundAtOnce() throws IOException {
        run(
                "mkdir -p a/b && echo hello > a/b/report && truncate -s 5M a/large-report && touch -d 2001-01-01 a/old-report");
        expect(text("report"), "large-report", "old-report", "report");
        expect(text("report").setMinSize(5 << 20), "large-report");
        expect(text("report").setMinSize(6).setMaxSize(6), "report");
        expect(text("report").setModifiedToNanos(TimeUnit.DAYS.toNanos(365L * 32)), "old-report");
        run("echo more >> a/b/report && mv a/b/report a/b/letter && rm a/old-report");
        expect(text("report"), "large-report");
        expect(text("letter").setMinSize(11), "letter");

        GatewayProcess gateway = deployment.gateway("gateway");
        try (ServerProcess process = gateway.process()) {
            process.start();
            String top = "/" + directory.getFileName();
            DbfsCommand.Result found = deployment.dbfs(
                    "find", "--below", top, "--at", gateway.address(), "--timeout", "1m", "--fresh", "--name", "l*r*");
            assertTrue(
                    found.out().endsWith(top + "/a/large-report\n" + top + "/a/b/letter\n"),
                    () -> found.out() + found.err() + "\n" + deployment.logs());
        }
    }

    @Test
    void anIndexThatWasAwayCatchesUpAndADamagedOneIsBuiltAnew() throws IOException {
        run("echo 1 > before");
        expect(text("before"), "before");
        ServerProcess follower = deployment.servers().stream()
                .filter(server -> server.name().startsWith("supernode"))
                .filter(server -> server != deployment.leadingSupernode())
                .findFirst()
                .orElseThrow();
        follower.stop();
        run("echo 12345 > elsewhere");
        follower.start();
        expect(text("e").setMinSize(1), "before", "elsewhere");

        follower.kill();
        damageIndexes(follower);
        run("echo after > later");
        follower.start();
        expect(text("e").setMinSize(1), "before", "elsewhere", "later");
    }

    private void damageIndexes(ServerProcess server) throws IOException {
        Path index = deployment.dataOf(server).resolve("search");
        try (Stream<Path> files = Files.list(index)) {
            List<Path> all = files.filter(file -> !file.endsWith("write.lock")).toList();
            assertTrue(all.size() > 0, "there is an index in " + index);
            for (Path file : all) {
                Files.writeString(file, "damaged");
            }
        }
    }
}
