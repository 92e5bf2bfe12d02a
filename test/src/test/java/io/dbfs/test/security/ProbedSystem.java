package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.io.Closer;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.files.Destination;
import io.dbfs.proto.LeasesGrpc;
import io.dbfs.proto.OpenJournalRequest;
import io.dbfs.proto.OpenSessionRequest;
import io.dbfs.proto.SessionsGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.services.Gateway;
import io.dbfs.services.GatewayConfig;
import io.dbfs.services.client.ClientAccess;
import io.dbfs.services.client.FilesClient;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.test.harness.TestSecurity;
import io.grpc.Channel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A supernode, a storage node and a gateway in this process, with TLS, and some objects that requests can refer to. */
final class ProbedSystem implements AutoCloseable {
    private static final List<Role> ROLES = List.of(Role.ADMIN, Role.MOUNT, Role.NODE, Role.GATEWAY, Role.SUPERNODE);
    private static final byte[] CONTENTS = new byte[100_000];

    private final Closer closer = Closer.create();
    private final List<Channel> routes = new ArrayList<>();
    private final SupernodeServer supernode;
    private final FilesClient files;
    private final long session;
    private final long journal;
    private long inode;
    private String transfer = "";
    private String parent = "";
    private int directories;
    private long clients;

    ProbedSystem(Path directory) throws IOException {
        SecurityDirectory security = TestSecurity.create(directory, Instant.now());
        supernode = MemorySupernode.start(
                "127.0.0.1:0", security.open(Role.SUPERNODE), Optional.of(security.of(Role.SUPERNODE)));
        closer.register(supernode::close);
        List<String> supernodes = List.of(supernode.address());
        MemoryCluster cluster =
                MemoryCluster.start("local", 1, supernodes, LeaderSettings.of(1, 1, 1 << 20), security.open(Role.NODE));
        closer.register(cluster::close);
        Gateway gateway = Gateway.start(
                GatewayConfig.of("127.0.0.1:0", supernodes, "localhost").withSecurity(security.open(Role.GATEWAY)));
        closer.register(gateway::close);
        String gatewayAddress = "127.0.0.1:" + gateway.port();
        for (Role role : ROLES) {
            Channels channels = new Channels(security.open(role));
            closer.register(channels::close);
            List.of(supernode.address(), cluster.leaderAddress(), gatewayAddress)
                    .forEach(server -> routes.add(channels.control(server)));
        }
        files = new FilesClient(
                List.of(gatewayAddress), ClientAccess.of("0:0", security.open(Role.ADMIN)), Duration.ofMinutes(1));
        closer.register(files::close);
        Channels mount = new Channels(security.open(Role.MOUNT));
        closer.register(mount::close);
        session = SessionsGrpc.newBlockingStub(mount.control(supernode.address()))
                .openSession(OpenSessionRequest.newBuilder().setHost("host").build())
                .getSession();
        journal = LeasesGrpc.newBlockingStub(mount.control(supernode.address()))
                .openJournal(OpenJournalRequest.newBuilder().setSession(session).build())
                .getJournal()
                .getId();
    }

    /** Returns a channel to each server with the certificate of each role. */
    List<Channel> routes() {
        return routes;
    }

    /** Creates a new file and a new transfer for requests to refer to, because earlier requests may have removed theirs. */
    void populate() throws IOException {
        parent = "/d" + ++directories;
        inode = upload(parent + "/f");
        transfer = files.beginTransfer(destination(parent + "/t")).getId();
    }

    /** Returns a value with which a field refers to something that exists. */
    Optional<Object> known(FieldDescriptor field) {
        String message = field.getContainingType().getName();
        boolean isDirectory = message.equals("ListRequest") || message.equals("WatchRequest");
        Object value = switch (field.getName()) {
            case "path" -> ByteString.copyFromUtf8(isDirectory ? parent : parent + "/f");
            case "name", "new_name", "data" ->
                field.getType() == FieldDescriptor.Type.STRING ? "name" : ByteString.copyFromUtf8("name");
            case "id" -> transfer;
            case "inode", "inodes", "ids", "source" -> inode;
            case "target" -> field.getType() == FieldDescriptor.Type.BYTES ? ByteString.copyFromUtf8("f") : inode;
            case "parent", "new_parent", "directory" ->
                field.getFile().getPackage().equals("dbfs.files.v1") ? 0L : 1L;
            case "session" -> session;
            case "journal" -> journal;
            case "client" -> ++clients;
            case "sequence", "holder" -> 1L;
            case "node_id", "cluster_id" -> 1;
            case "type" ->
                field.getType() == FieldDescriptor.Type.ENUM
                        ? field.getEnumType().findValueByNumber(1)
                        : null;
            default -> null;
        };
        return Optional.ofNullable(value).filter(candidate -> fits(field, candidate));
    }

    private static boolean fits(FieldDescriptor field, Object value) {
        return switch (field.getJavaType()) {
            case INT -> value instanceof Integer;
            case LONG -> value instanceof Long;
            case STRING -> value instanceof String;
            case BYTE_STRING -> value instanceof ByteString;
            case ENUM -> value instanceof EnumValueDescriptor;
            case FLOAT, DOUBLE, BOOLEAN, MESSAGE -> false;
        };
    }

    /** Asserts that no replica has halted: a new file can be written and read. */
    void assertServes() throws IOException {
        assertFalse(supernode.failed().isDone());
        upload("/after");
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        files.download(ByteString.copyFromUtf8("/after"), 0, read, copied -> {});
        assertArrayEquals(CONTENTS, read.toByteArray());
    }

    private long upload(String path) throws IOException {
        return files.upload(offset -> new ByteArrayInputStream(CONTENTS), destination(path), copied -> {})
                .getInode();
    }

    private static Destination destination(String path) {
        return Destination.newBuilder()
                .setPath(ByteString.copyFromUtf8(path))
                .setMakeDirectories(true)
                .setSize(CONTENTS.length)
                .build();
    }

    @Override
    public void close() throws IOException {
        closer.close();
    }
}
