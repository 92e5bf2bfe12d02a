package io.dbfs.common.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteOrder;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LocalPeersTest {
    private static final int OWNER = 1000;
    private static final InetSocketAddress CLIENT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0x9000);
    private static final InetSocketAddress SERVER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0x5000);
    private static final String FORWARD = "0100007F:9000 0100007F:5000";
    private static final String BACKWARD = "0100007F:5000 0100007F:9000";
    private static final String LISTENER = "0100007F:5000 00000000:0000";

    @TempDir
    Path tables;

    @ParameterizedTest
    @CsvSource({"0, true", "1000, true", "1001, false", "4294967294, false"})
    void onlyRootAndTheOwnerArePrivileged(long uid, boolean isPrivileged) throws IOException {
        LocalPeers peers = peers(row(BACKWARD, "01", OWNER, 6), row(FORWARD, "01", uid, 7));

        assertEquals(Optional.of(new LocalUser((int) uid, isPrivileged)), peers.client(CLIENT, SERVER));
    }

    @ParameterizedTest
    @CsvSource({
        "closed, 0100007F:9000 0100007F:5000, 01, 0",
        "FIN_WAIT2, 0100007F:9000 0100007F:5000, 05, 7",
        "TIME_WAIT, 0100007F:9000 0100007F:5000, 06, 0",
        "other client address, 0200007F:9000 0100007F:5000, 01, 7",
        "other client port, 0100007F:9001 0100007F:5000, 01, 7",
        "other server address, 0100007F:9000 0200007F:5000, 01, 7",
        "other server port, 0100007F:9000 0100007F:5001, 01, 7",
        "end of the server, 0100007F:5000 0100007F:9000, 01, 7",
        "listener on the port of the client, 0100007F:9000 00000000:0000, 0A, 7"
    })
    void aSimilarSocketOfRootIdentifiesNoClient(String name, String addresses, String state, int inode)
            throws IOException {
        assertEquals(Optional.empty(), peers(row(addresses, state, 0, inode)).client(CLIENT, SERVER), name);
    }

    @Test
    void aPeerOutsideLoopbackIsNotIdentified() throws IOException {
        LocalPeers peers = peers(row("010200C0:9000 0100007F:5000", "01", 0, 7));

        assertEquals(Optional.empty(), peers.client(new InetSocketAddress("192.0.2.1", 0x9000), SERVER));
    }

    @Test
    void aServerOfAnotherUserIsRefusedBeforeAndAfterItAccepts() throws IOException {
        LocalPeers waiting = peers(row(LISTENER, "0A", 1001, 5), row(BACKWARD, "01", 0, 0));
        assertThrows(IOException.class, () -> waiting.requirePrivilegedServer(CLIENT, SERVER));

        LocalPeers accepted = peers(row(LISTENER, "0A", OWNER, 5), row(BACKWARD, "01", 1001, 6));
        assertThrows(IOException.class, () -> accepted.requirePrivilegedServer(CLIENT, SERVER));
    }

    @ParameterizedTest
    @CsvSource({"INET, 127.0.0.1", "INET6, 127.0.0.1", "INET6, ::1"})
    void theKernelReportsTheOwnerUntilTheSocketIsClosed(StandardProtocolFamily family, String host) throws IOException {
        Path ipv6 = Path.of("/proc/net/if_inet6");
        assumeTrue(family == StandardProtocolFamily.INET
                || (Files.exists(ipv6) && Files.readString(ipv6).contains(" lo")));
        int uid = (Integer) Files.getAttribute(tables, "unix:uid");
        LocalPeers peers = new LocalPeers(uid);
        try (ServerSocketChannel listener = ServerSocketChannel.open(family).bind(new InetSocketAddress(host, 0))) {
            SocketAddress server = listener.getLocalAddress();
            SocketAddress client;
            try (SocketChannel socket = SocketChannel.open(family)) {
                socket.connect(server);
                client = socket.getLocalAddress();
                peers.requirePrivilegedServer(client, server);
                assertEquals(Optional.of(new LocalUser(uid, true)), peers.client(client, server));
            }
            assertEquals(Optional.empty(), peers.client(client, server));
        }
    }

    private LocalPeers peers(String... rows) throws IOException {
        assumeTrue(ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN);
        List<String> lines = new ArrayList<>(List.of("  sl  local_address rem_address   st"));
        lines.addAll(List.of(rows));
        Files.write(tables.resolve("tcp"), lines);
        return new LocalPeers(OWNER, tables);
    }

    private static String row(String addresses, String state, long uid, int inode) {
        return "   0: " + addresses + " " + state + " 00000000:00000000 00:00000000 00000000  " + uid + "        0 "
                + inode + " 1";
    }
}
