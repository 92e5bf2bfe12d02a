package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.admin.connection.Polling;
import io.dbfs.proto.KeepAliveReply;
import io.dbfs.proto.KeepAliveRequest;
import io.dbfs.proto.OpenSessionRequest;
import io.dbfs.proto.ProfileReport;
import io.dbfs.proto.ProfiledOperation;
import io.dbfs.support.host.HostName;
import io.dbfs.testing.Await;
import io.dbfs.testing.Concurrently;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code dbfs profile} with a supernode and what a mount would send it. */
class ProfileCommandTest {
    @RegisterExtension
    final CommandSupernode supernode = new CommandSupernode();

    private long mount(String host) {
        return supernode
                .sessions()
                .openSession(OpenSessionRequest.newBuilder()
                        .setHost(host)
                        .setMountPoint("/mnt")
                        .build())
                .getSession();
    }

    @Test
    void showsWhatTheMountReportsAfterTheTime() {
        long session = mount("a");
        CompletableFuture<CommandRun> command =
                Concurrently.supply(() -> supernode.run("profile", "/mnt", "--for", "100ms"));
        AtomicReference<ProfileReport> report = new AtomicReference<>(ProfileReport.getDefaultInstance());
        boolean ended = Polling.await(
                () -> {
                    KeepAliveReply reply = supernode
                            .sessions()
                            .keepAlive(KeepAliveRequest.newBuilder()
                                    .setSession(session)
                                    .setProfile(report.get())
                                    .build());
                    report.set(ProfileReport.newBuilder()
                            .setId(reply.getProfile().getId())
                            .setComplete(reply.hasProfile())
                            .addOperations(ProfiledOperation.newBuilder()
                                    .setOperation("mkdir")
                                    .setInode(1)
                                    .setDurationMicros(12_345)
                                    .setWaitedFor("supernode at b:7400")
                                    .setWaitedMicros(12_000))
                            .addOperations(ProfiledOperation.newBuilder()
                                    .setOperation("getattr")
                                    .setInode(77)
                                    .setDurationMicros(10))
                            .build());
                    return command.isDone();
                },
                Duration.ofMinutes(2));
        assertTrue(ended);
        String table = """
                  TOOK      OPERATION  FILE      WAITED    FOR
                  12.35 ms  mkdir      /         12.00 ms  supernode at b:7400
                  0.01 ms   getattr    inode 77  -         -
                """;
        assertEquals(new CommandRun(0, table, List.of()), command.join());
    }

    @Test
    void aMountHasToBeNamedWhereThereAreSeveral() {
        assertEquals(
                List.of("dbfs: no such mount: the system has no mounts"),
                supernode.run("profile").err());
        mount("a");
        mount("b");
        assertEquals(
                List.of("dbfs: specify a mount (expected one of: a:/mnt, b:/mnt)"),
                supernode.run("profile").err());
        assertEquals(
                List.of("dbfs: no such mount: a:/other (expected one of: a:/mnt, b:/mnt)"),
                supernode.run("profile", "a:/other").err());
        assertEquals(
                List.of("dbfs: --for: 2h (expected: a time up to 1h, such as 10s)"),
                supernode.run("profile", "--for", "2h").err());
    }

    @Test
    void aMountPointMeansTheMountOfThisHost() {
        mount("another");
        long own = mount(HostName.current());
        CompletableFuture<CommandRun> command =
                Concurrently.supply(() -> supernode.run("profile", "/mnt/", "--for", "100ms"));
        AtomicReference<ProfileReport> report = new AtomicReference<>(ProfileReport.getDefaultInstance());
        Await.until("the command ends", Duration.ofMinutes(2), () -> {
            KeepAliveReply reply = supernode
                    .sessions()
                    .keepAlive(KeepAliveRequest.newBuilder()
                            .setSession(own)
                            .setProfile(report.get())
                            .build());
            report.set(ProfileReport.newBuilder()
                    .setId(reply.getProfile().getId())
                    .setComplete(reply.hasProfile())
                    .build());
            return command.isDone();
        });
        assertEquals(new CommandRun(0, "no operations were recorded\n", List.of()), command.join());
    }
}
