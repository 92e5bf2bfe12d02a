package io.dbfs.rpc;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HostPortTest {
    @Test
    void readsNamesAndBothKindsOfAddresses() {
        assertEquals(new HostPort("a.example", 7), HostPort.parse("a.example:7"));
        assertEquals(new HostPort("10.0.0.1", 7400), HostPort.parse("10.0.0.1:7400"));
        assertEquals(new HostPort("::1", 7), HostPort.parse("[::1]:7"));
        assertEquals("[::1]:7", HostPort.parse("[::1]:7").toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"12700.0.1:1", "999.1.1.1:1", "127.1:1", "a..b:1", "-a:1", "a_b:1", "a%b:1", "[1:2]:1"})
    void aHostThatCannotBeConnectedToIsAnInvalidArgument(String address) {
        assertEquals(
                Errno.EINVAL,
                assertThrows(FsException.class, () -> HostPort.require(address)).errno());
        try (Channels channels = new Channels()) {
            assertEquals(
                    Errno.EINVAL,
                    assertThrows(FsException.class, () -> channels.control(address))
                            .errno());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:1", "host:1", "1st-host.example.:1", "[::1]:1", "[fe80::1%eth0]:1"})
    void namesAndAddressesAreAccepted(String address) {
        assertDoesNotThrow(() -> HostPort.require(address));
    }

    @Test
    void saysWhatIsWrong() {
        for (String text : new String[] {"", "a", ":7", "a:", "a:x", "a:70000", "::1:7"}) {
            assertThrows(IllegalArgumentException.class, () -> HostPort.parse(text), text);
        }
    }
}
