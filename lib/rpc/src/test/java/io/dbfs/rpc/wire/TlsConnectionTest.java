package io.dbfs.rpc.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TestAuthority;
import io.dbfs.common.security.TransportSecurity;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** What holds for a connection also holds when it is encrypted; and whom the ends accept. */
final class TlsConnectionTest extends WireConnectionTest {
    private static final TestAuthority AUTHORITY = new TestAuthority("one");
    private static final Credentials MOUNT = AUTHORITY.issue(Role.MOUNT, "host-1");
    private static final byte[] FRAME = {1, 2, 3};

    /** Of the server. */
    private volatile Credentials node = AUTHORITY.issue(Role.NODE, "n1");

    @Override
    TransportSecurity serverSecurity() throws IOException {
        return TransportSecurity.on(() -> node);
    }

    @Override
    TransportSecurity clientSecurity() throws IOException {
        return TransportSecurity.on(() -> MOUNT);
    }

    @Test
    void theServerIsKnown() {
        assertTrue(client.isEncrypted());
        assertEquals(node.identity(), client.peer().orElseThrow());
    }

    @Test
    void clientsOfOtherSystemsAndExpiredOnesAreRefused() throws IOException {
        assertRefused(new TestAuthority("two").issue(Role.MOUNT, "host-1"));
        // Somebody else's authority that claims to be this system's.
        assertRefused(new TestAuthority("one").issue(Role.MOUNT, "host-1"));
        assertRefused(AUTHORITY.issue(Role.MOUNT, "host-1", Duration.ofMinutes(-1)));
        assertServed(MOUNT);
    }

    @Test
    void aStolenCertificateOfAMountMakesNoServer() {
        node = MOUNT;
        assertRefused(MOUNT);
    }

    @Test
    void aRenewedCertificateIsUsedByNewConnectionsAndEndsNoOldOne() throws IOException {
        node = AUTHORITY.issue(Role.NODE, "n1-renewed");
        assertServed(MOUNT);
        client.send(FRAME);
        assertArrayEquals(FRAME, client.receive());
    }

    /** A full handshake looks up the own certificate and whom to trust, and a resumed session needs neither. */
    @Test
    void aSecondConnectionResumesTheSession() throws IOException {
        AtomicInteger lookups = new AtomicInteger();
        TransportSecurity security = TransportSecurity.on(() -> {
            lookups.incrementAndGet();
            return MOUNT;
        });
        int before = lookups.get();
        exchange(security);
        int first = lookups.get() - before;
        exchange(security);
        int second = lookups.get() - before - first;
        assertTrue(second < first, second + " lookups after " + first);
    }

    @Test
    void aClientThatDoesNotEncryptIsRefused() {
        assertThrows(IOException.class, () -> exchange(TransportSecurity.off()));
    }

    @Test
    void aPlainServerRefusesAClientThatEncrypts() throws IOException {
        server.close();
        server = WireServer.start(address(), List.of(new Echo()));
        assertRefused(MOUNT);
    }

    private void assertServed(Credentials credentials) throws IOException {
        exchange(TransportSecurity.on(() -> credentials));
    }

    private void assertRefused(Credentials credentials) {
        assertThrows(IOException.class, () -> exchange(TransportSecurity.on(() -> credentials)));
    }

    /** With TLS 1.3 a client learns with the first reply that it was refused. */
    private void exchange(TransportSecurity security) throws IOException {
        try (WireConnection connection = WireConnection.connect(address(), WireKind.CHUNKS, security)) {
            connection.send(FRAME);
            byte[] reply = connection.receive();
            if (reply == null) {
                throw new EOFException("the server ended the connection");
            }
            assertArrayEquals(FRAME, reply);
        }
    }
}
