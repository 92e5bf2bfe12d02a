package io.dbfs.common.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AddressRangeTest {
    @Test
    void anAddressIsInARangeByItsFirstBits() throws UnknownHostException {
        AddressRange range = AddressRange.parse("10.1.4.0/22");
        assertTrue(range.contains(InetAddress.getByName("10.1.7.255")));
        assertFalse(range.contains(InetAddress.getByName("10.1.8.0")));
        assertFalse(range.contains(InetAddress.getByName("10.1.3.255")));
        assertFalse(range.contains(InetAddress.getByAddress(new byte[16])));
        assertTrue(AddressRange.parse("2001:db8::/32").contains(InetAddress.getByName("2001:db8:1::2")));
        assertFalse(AddressRange.parse("2001:db8::/32").contains(InetAddress.getByName("2001:db9::")));
        assertTrue(AddressRange.parse("0.0.0.0/0").contains(InetAddress.getByName("255.1.2.3")));
    }

    @Test
    void aSingleAddressIsARange() throws UnknownHostException {
        AddressRange range = AddressRange.parse("10.1.2.3");
        assertEquals("10.1.2.3/32", range.toString());
        assertTrue(range.contains(InetAddress.getByName("10.1.2.3")));
        assertFalse(range.contains(InetAddress.getByName("10.1.2.2")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a.example",
                "10.0.0.0/33",
                "10.0.0.1/8",
                "10.0.0",
                "10.0.0.0/",
                "300.1.1.1",
                "::1/129",
                "face",
                "1::2::3"
            })
    void whatIsNoRangeIsRefusedWithoutALookup(String text) {
        assertThrows(IllegalArgumentException.class, () -> AddressRange.parse(text));
    }
}
