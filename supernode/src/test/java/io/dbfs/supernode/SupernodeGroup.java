package io.dbfs.supernode;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FileTrees;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.NameOutcome;
import io.dbfs.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/** A real Raft group in one process, with JRaft, RocksDB and gRPC. */
final class SupernodeGroup implements AutoCloseable {

    private final Path folder;
    private final int initial;
    private final List<SupernodeMember> members = new ArrayList<>();
    private final List<SupernodeServer> started = new ArrayList<>();

    /** A group that is not started yet. */
    SupernodeGroup(Path folder, int size) throws IOException {
        this.folder = folder;
        this.initial = size;
        for (int i = 0; i < size; i++) {
            members.add(new SupernodeMember(TestPorts.nextLoopback(), TestPorts.nextLoopback()));
        }
    }

    /** Starts one more process, which waits to be added; returns its address. */
    String startAnother() throws IOException {
        members.add(new SupernodeMember(TestPorts.nextLoopback(), TestPorts.nextLoopback()));
        return start(members.size() - 1).address();
    }

    List<String> addresses() {
        return members.stream().map(SupernodeMember::apiAddress).toList();
    }

    List<SupernodeServer> startAll() throws IOException {
        List<SupernodeServer> all = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            all.add(start(i));
        }
        return all;
    }

    SupernodeServer start(int index) throws IOException {
        SupernodeMember self = members.get(index);
        boolean joins = index >= initial;
        SupernodeConfig config = new SupernodeConfig(
                self.apiAddress(),
                self,
                joins ? List.of(self) : members.subList(0, initial),
                joins,
                folder.resolve("s" + index),
                Duration.ofMillis(500),
                SupernodeConfig.DEFAULT_SESSION_LEASE,
                Optional.empty(),
                SupernodeConfig.DEFAULT_RESERVE_BYTES,
                true,
                Caller.ROOT,
                Optional.empty());
        SupernodeServer server = SupernodeServer.start(config, TransportSecurity.off(), Optional.of(security(index)));
        started.add(server);
        return server;
    }

    /** A process's directory for the authority's files. */
    Path security(int index) {
        return folder.resolve("security" + index);
    }

    /** Stops a process, and starts it again on its data, with the same configuration. */
    void restart(int index) throws IOException {
        started.stream()
                .filter(server -> server.address().equals(addresses().get(index)))
                .forEach(SupernodeServer::close);
        start(index);
    }

    /** As {@link #restart}, but with an empty disk. */
    void replaceDisk(int index) throws IOException {
        started.stream()
                .filter(server -> server.address().equals(addresses().get(index)))
                .forEach(SupernodeServer::close);
        FileTrees.delete(folder.resolve("s" + index));
        start(index);
    }

    SupernodeClient client() {
        return new SupernodeClient(addresses());
    }

    /** Stops the leader, and starts it again on its data. */
    void restartLeader(SupernodeClient client, List<SupernodeServer> servers) throws IOException {
        client.reportNode("local", "u", 1 << 20);
        int leader = addresses().indexOf(client.leader());
        servers.get(leader).close();
        client.reportNode("local", "u", 1 << 20);
        servers.set(leader, start(leader));
    }

    /** Keeps a cluster known, without which no file can be made. */
    void reportUntil(AtomicBoolean stop) {
        try (SupernodeClient client = client()) {
            while (!stop.get()) {
                client.reportNode("local", "u", 1 << 20);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        }
    }

    /** Creates PREFIX1, PREFIX2 and so on in the root directory; returns how many. */
    int createUntil(AtomicBoolean stop, String prefix) {
        try (SupernodeClient client = client()) {
            long session = client.openSession();
            int created = 0;
            while (!stop.get()) {
                int sequence = created + 1;
                NameOutcome outcome = client.create(session, sequence, prefix + sequence);
                if (outcome.getRefusal().getErrno() == Errno.EAGAIN.code()) {
                    continue;
                }
                assertEquals(0, outcome.getRefusal().getErrno(), () -> "create " + sequence + ": " + outcome);
                created++;
            }
            return created;
        }
    }

    @Override
    public void close() {
        started.forEach(SupernodeServer::close);
    }
}
