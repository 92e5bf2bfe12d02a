package io.dbfs.supernode.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.CapabilityKey;
import io.dbfs.common.security.CapabilityKeys;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.machine.runtime.LogState;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.proto.CertificateInfo;
import io.dbfs.proto.CreateTokenRequest;
import io.dbfs.proto.ListCertificatesRequest;
import io.dbfs.supernode.authority.SystemAuthority.Issued;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From the files of {@code dbfs init} into the state, and what happens when they are lost. */
class AuthorityUpkeepTest {
    private static final PeerIdentity FIRST = new PeerIdentity("s-1", Role.NODE, "first");

    @TempDir
    private Path directory;

    private Instant now = Instant.parse("2026-12-21T10:00:00Z");
    private final LocalGroup group = new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), () -> now);
    private final SupernodeState state = new SupernodeState(group, raftAddress -> "", Caller.ROOT);
    private final KeyPair keys = Certificates.newKeys();

    /** What a process has in memory: made anew by {@link #restart}. */
    private Parts process;

    private record Parts(
            SystemAuthority authority,
            AuthorityUpkeep upkeep,
            CertificateRequests certificates,
            SharedSecrets secrets) {}

    @BeforeEach
    void restart() {
        Optional<AuthorityFiles> files = Optional.of(new AuthorityFiles(directory));
        AuthorityKeys authorityKeys = new AuthorityKeys(files);
        SystemAuthority authority = new SystemAuthority(state, authorityKeys, () -> now);
        SharedSecrets secrets = new SharedSecrets(authorityKeys, () -> now);
        process = new Parts(
                authority,
                new AuthorityUpkeep(state, authority, files, secrets),
                new CertificateRequests(authority),
                secrets);
    }

    @AfterEach
    void close() {
        group.close();
    }

    private void found() throws IOException {
        found(7);
    }

    private void found(long serial) throws IOException {
        CertificateAuthority authority = CertificateAuthority.create("s-1", now);
        X509Certificate first = authority.issue(keys.getPublic(), FIRST, serial, now);
        new AuthorityFiles(directory).found(authority, List.of(first));
    }

    private List<CertificateInfo> certificates() {
        return process.certificates()
                .list(ListCertificatesRequest.getDefaultInstance())
                .join()
                .getCertificatesList();
    }

    private Issued renewFirst() {
        return process.certificates()
                .renew(
                        FIRST,
                        ByteString.copyFrom(Certificates.newKeys().getPublic().getEncoded()))
                .join();
    }

    @Test
    void aCallThatReadTheStateJustBeforeTheImportIsToldToRetry() throws IOException {
        found();
        process.upkeep().tick();
        Await.until("the files are deleted", () -> !new AuthorityFiles(directory).isPending());

        try (LocalGroup earlier = new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), () -> now)) {
            SupernodeState before = new SupernodeState(earlier, raftAddress -> "", Caller.ROOT);
            FsException refusal = assertThrows(
                    FsException.class,
                    () -> before.readHere(names -> process.authority().require(names.security())));

            assertEquals(Errno.EAGAIN, refusal.errno());
        }
    }

    @Test
    void callsAreToldToRetryUntilTheAuthorityIsInTheState() throws IOException {
        found();

        CompletionException failure = assertThrows(CompletionException.class, this::certificates);

        assertEquals(
                Errno.EAGAIN,
                assertInstanceOf(FsException.class, failure.getCause()).errno());
    }

    @Test
    void theAuthorityOfTheFilesIsTakenOverAndItsKeyDeleted() throws IOException {
        found();
        for (String file : List.of("ca.key", "group.key")) {
            assertEquals(
                    "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(file))));
        }
        process.upkeep().tick();
        assertFalse(Files.exists(directory.resolve("ca.key")));
        assertTrue(Files.exists(directory.resolve("group.key")));
        assertEquals(7, certificates().get(0).getSerial());
        renewFirst();
        assertEquals(8, certificates().get(0).getSerial(), "the newest first");
    }

    /** The process ended between the commit and the deletion. */
    @Test
    void anAuthorityThatTheStateHasIsNotAddedAgain() throws IOException {
        found();
        byte[] key = Files.readAllBytes(directory.resolve("ca.key"));
        process.upkeep().tick();
        Files.write(directory.resolve("ca.key"), key);
        process.upkeep().tick();
        assertFalse(Files.exists(directory.resolve("ca.key")));
        assertEquals(1, process.authority().trust().join().getAuthoritiesCount());
    }

    @Test
    void aProcessWithoutTheGroupKeySaysSoAndANewAuthorityIsTheWayOut() throws IOException {
        found();
        process.upkeep().tick();
        Files.delete(directory.resolve("group.key"));
        restart();
        CompletionException refused = assertThrows(CompletionException.class, this::renewFirst);
        assertTrue(refused.getCause() instanceof FsException, refused::toString);
        assertTrue(String.valueOf(refused.getMessage()).contains("group.key is missing"), refused::toString);
        found(7);
        process.upkeep().tick();
        assertTrue(Files.exists(directory.resolve("ca.key")), "refused: its serial number was used before");
        found(8);
        process.upkeep().tick();
        assertEquals(2, process.authority().trust().join().getAuthoritiesCount());
        renewFirst();
    }

    @Test
    void whatHasExpiredIsRemoved() throws IOException {
        found();
        process.upkeep().tick();
        TokenRequests tokens = new TokenRequests(process.authority(), () -> List.of("a:1"));
        tokens.create(CreateTokenRequest.newBuilder().addRoles("node").build(), null)
                .join();
        process.authority().rotate().join();
        process.certificates().revoke("node", "first").join();
        Instant end = now.plus(CertificateAuthority.LIFETIME).plus(Duration.ofDays(2));
        while (now.isBefore(end)) {
            now = now.plus(LogState.ELAPSED_STEP_MAX);
            process.authority().allowPlain(false).join();
        }
        process.upkeep().tick();
        assertEquals(
                0,
                process.authority().read(security -> security.tokens().size()).join());
        assertEquals(List.of(), process.authority().trust().join().getRevokedSerialsList());
        assertEquals(1, process.authority().trust().join().getAuthoritiesCount());
        assertEquals(
                List.of(),
                process.authority()
                        .read(security -> security.certificates("node", "first"))
                        .join());
    }

    @Test
    void theAuthorityIsReplacedAfterFiveYearsAndItsSuccessorsStayLinkedToIt() throws Exception {
        found();
        process.upkeep().tick();
        X509Certificate first = issuer();
        now = now.plus(Duration.ofDays(1820));
        process.upkeep().tick();
        assertEquals(first, issuer());

        for (int rotation = 0; rotation < 3; rotation++) {
            now = now.plus(Duration.ofDays(1830));
            process.upkeep().tick();
            process.upkeep().tick();
        }

        now = now.plus(Duration.ofDays(100));
        assertEquals(1, process.authority().trust().join().getAuthoritiesCount(), "retired CAs are not trusted");
        List<X509Certificate> chain = Certificates.decode(process.certificates()
                .renew(FIRST, ByteString.copyFrom(keys.getPublic().getEncoded()))
                .join()
                .chain());
        assertEquals(5, chain.size());
        assertEquals(first, chain.get(4));
        for (int i = 0; i < 4; i++) {
            chain.get(i).checkValidity(Date.from(now));
            chain.get(i).verify(chain.get(i + 1).getPublicKey());
        }
    }

    @Test
    void anAuthorityAndAKeyFromAClockThatWasAheadDoNoHarm() throws IOException {
        found();
        process.upkeep().tick();
        Instant correct = now;
        now = now.plus(Duration.ofDays(7000));
        process.upkeep().tick();
        X509Certificate early = issuer();

        now = correct;
        process.upkeep().tick();

        assertEquals(early, issuer());
        assertTrue(Certificates.isValidAt(early, now));
        assertEquals(2, process.authority().trust().join().getAuthoritiesCount());
        assertEquals(List.of(1, 2, 3), capabilityKeys());
    }

    private X509Certificate issuer() {
        return Der.certificate(process.authority().trust().join().getAuthorities(0));
    }

    private List<Integer> capabilityKeys() {
        return process.authority()
                .read(security -> process.secrets().list(security).stream()
                        .map(CapabilityKey::number)
                        .toList())
                .join();
    }

    @Test
    void keysOfCapabilitiesAreReplacedAndSoonForgotten() throws IOException {
        process.upkeep().tick();
        assertEquals(List.of(), capabilityKeys(), "there is nobody whom they could limit");
        found();
        process.upkeep().tick();
        process.upkeep().tick();
        assertEquals(List.of(1), capabilityKeys());
        for (int rotation = 0; rotation < 5; rotation++) {
            now = now.plus(CapabilityKeys.ROTATION);
            process.upkeep().tick();
            process.upkeep().tick();
        }
        assertEquals(List.of(3, 4, 5, 6), capabilityKeys());
    }

    @Test
    void keysThatNobodyCanOpenAreReplaced() throws IOException {
        found();
        process.upkeep().tick();
        Files.delete(directory.resolve("group.key"));
        restart();
        found(8);
        process.upkeep().tick();
        assertEquals(List.of(2), capabilityKeys());
    }
}
