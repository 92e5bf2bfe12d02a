package io.dbfs.supernode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.JoinToken;
import io.dbfs.proto.CreateTokenReply;
import io.dbfs.proto.CreateTokenRequest;
import io.dbfs.proto.JoinSystemReply;
import io.dbfs.proto.JoinSystemRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.supernode.authority.AuthorityFiles;
import io.dbfs.supernode.authority.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The authority belongs to the group, not to a process. */
@Timeout(120)
class AuthorityGroupTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    @Test
    void anyLeaderCertifies() throws IOException {
        try (SupernodeGroup group = new SupernodeGroup(folder, 3);
                SupernodeClient client = group.client()) {
            found(group);
            List<SupernodeServer> servers = group.startAll();
            for (int i = 0; i < 3; i++) {
                Path key = group.security(i).resolve("ca.key");
                await(() -> !Files.exists(key));
            }
            JoinToken token = JoinToken.parse(createToken(client).getToken());
            assertEquals(Set.copyOf(group.addresses()), Set.copyOf(token.servers()));
            ByteString key =
                    ByteString.copyFrom(Certificates.newKeys().getPublic().getEncoded());
            JoinSystemReply first = join(client, token, key);
            assertEquals(0, first.getRefusal().getErrno(), first::toString);
            assertEquals(32, first.getGroupKey().size());

            String leader = client.leader();
            servers.stream().filter(server -> server.address().equals(leader)).forEach(SupernodeServer::close);
            JoinSystemReply again = join(client, token, key);
            assertEquals(first.getTrust(), again.getTrust());
            assertEquals(first.getChain(1), again.getChain(1));
            assertEquals(
                    Errno.EACCES.code(),
                    join(
                                    client,
                                    token,
                                    ByteString.copyFrom(
                                            Certificates.newKeys().getPublic().getEncoded()))
                            .getRefusal()
                            .getErrno(),
                    "a second use");
        }
    }

    /** The same files for each process. */
    private static void found(SupernodeGroup group) throws IOException {
        new AuthorityFiles(group.security(0)).found(CertificateAuthority.create("s-1", Instant.now()), List.of());
        for (int i = 1; i < 3; i++) {
            Files.createDirectory(group.security(i));
            for (String name : List.of("group.key", "ca.crt", "ca.key")) {
                Files.copy(group.security(0).resolve(name), group.security(i).resolve(name));
            }
        }
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < deadline, "not within " + TIMEOUT);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    private static CreateTokenReply createToken(SupernodeClient client) {
        return client.ask(
                channel -> SecurityGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(2, TimeUnit.SECONDS)
                        .createToken(CreateTokenRequest.newBuilder()
                                .addRoles("supernode")
                                .build()),
                CreateTokenReply::getRefusal);
    }

    private static JoinSystemReply join(SupernodeClient client, JoinToken token, ByteString key) {
        return client.ask(
                channel -> SecurityGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(2, TimeUnit.SECONDS)
                        .join(JoinSystemRequest.newBuilder()
                                .setSecret(token.secret())
                                .setRole("supernode")
                                .setName("d")
                                .setPublicKey(key)
                                .build()),
                JoinSystemReply::getRefusal);
    }
}
