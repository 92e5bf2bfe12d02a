package io.dbfs.bench.component;

import com.google.protobuf.ByteString;
import io.dbfs.common.Refusals;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.DescribeIndexReply;
import io.dbfs.proto.DescribeIndexRequest;
import io.dbfs.proto.FindReply;
import io.dbfs.proto.FindRequest;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.OpId;
import io.dbfs.proto.OpenSessionReply;
import io.dbfs.proto.OpenSessionRequest;
import io.dbfs.proto.SearchIndexGrpc;
import io.dbfs.proto.SessionsGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.ReplyFuture;
import io.dbfs.support.host.FreePorts;
import io.dbfs.test.harness.DbfsLauncher;
import io.dbfs.test.harness.LoopbackSystem;
import io.dbfs.test.harness.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A supernode process with a namespace of its own. */
final class IndexedSupernode implements AutoCloseable {
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(20);
    private static final long LOOK_MILLIS = 50;

    private final String address;
    private final Channels channels = new Channels();
    private final ServerProcess process;
    private long session;
    private long sequence;

    IndexedSupernode(Path launcher, Path directory) throws IOException {
        LoopbackSystem.Server server = new LoopbackSystem(
                        directory,
                        DbfsLauncher.of(launcher),
                        new FreePorts(new SecureRandom())::nextLoopback,
                        Optional.empty(),
                        false)
                .addSupernodes(1, "")
                .get(0);
        address = server.api();
        process = server.process();
        process.start();
    }

    /** Ends it, and starts it again without its index. */
    void restartWithoutIndex(Path index) throws IOException {
        process.stop();
        try (var files = Files.list(index)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        process.start();
    }

    /** Asks until there is an answer. */
    private <T> T retry(Supplier<T> call) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE_NANOS;
        while (true) {
            try {
                return call.get();
            } catch (RuntimeException e) {
                if (System.nanoTime() - end > 0 || !process.isAlive()) {
                    throw e;
                }
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
            }
        }
    }

    void openSession() throws InterruptedException {
        session = retry(() -> {
                    OpenSessionReply reply = SessionsGrpc.newBlockingStub(channels.control(address))
                            .openSession(OpenSessionRequest.getDefaultInstance());
                    Refusals.check(reply.getRefusal());
                    return reply;
                })
                .getSession();
    }

    /** A name in a directory. */
    record Entry(long parent, String name) {}

    /** Creates entries at the same time, and returns their inodes. */
    List<Long> create(InodeType type, List<Entry> entries) {
        List<ReplyFuture<NameOutcome>> outcomes = new ArrayList<>();
        long acknowledged = sequence + 1;
        for (Entry entry : entries) {
            ReplyFuture<NameOutcome> outcome = new ReplyFuture<>();
            CreateOperation create = CreateOperation.newBuilder()
                    .setParent(entry.parent)
                    .setName(ByteString.copyFromUtf8(entry.name))
                    .setType(type)
                    .setMode(0755)
                    .setSymlinkTarget(type == InodeType.SYMLINK ? ByteString.copyFromUtf8("x") : ByteString.EMPTY)
                    .build();
            NamesGrpc.newStub(channels.control(address))
                    .execute(
                            NameOperation.newBuilder()
                                    .setOp(OpId.newBuilder()
                                            .setClient(session)
                                            .setSequence(++sequence)
                                            .setAcknowledgedBelow(acknowledged))
                                    .setCreate(create)
                                    .build(),
                            outcome);
            outcomes.add(outcome);
        }
        return outcomes.stream()
                .map(outcome -> {
                    NameOutcome done = outcome.join();
                    Refusals.check(done.getRefusal());
                    return done.getInode().getId();
                })
                .toList();
    }

    /** Waits until the index has as many names. */
    DescribeIndexReply awaitNames(long names) throws InterruptedException {
        return retry(() -> {
            DescribeIndexReply index = SearchIndexGrpc.newBlockingStub(channels.control(address))
                    .describeIndex(DescribeIndexRequest.getDefaultInstance());
            if (!index.getComplete() || index.getNames() < names) {
                throw new IllegalStateException("names in the index: " + index.getNames());
            }
            return index;
        });
    }

    FindReply find(FindRequest request) {
        FindReply reply =
                SearchIndexGrpc.newBlockingStub(channels.control(address)).find(request);
        Refusals.check(reply.getRefusal());
        return reply;
    }

    /** Memory of the process in MiB, without what the system caches of files. */
    long residentMebibytes() throws IOException {
        return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")).stream()
                .filter(line -> line.startsWith("RssAnon:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10)
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        process.close();
        channels.close();
    }
}
