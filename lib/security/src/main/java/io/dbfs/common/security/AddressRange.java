package io.dbfs.common.security;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The IP addresses that begin with the same bits: {@code 10.0.0.0/8}, {@code 2001:db8::/32}, or a single address. Immutable.
 *
 * @param first the lowest address
 * @param bits that all addresses of the range have in common
 */
public record AddressRange(InetAddress first, int bits) {
    private static final Pattern TEXT = Pattern.compile("([0-9A-Fa-f:.]{2,45})(?:/([0-9]{1,3}))?");
    private static final Pattern V4 = Pattern.compile("[0-9]{1,3}(?:\\.[0-9]{1,3}){3}");

    /**
     * Reads a range.
     *
     * @throws IllegalArgumentException with the value and what was expected
     */
    public static AddressRange parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw invalid(text);
        }
        InetAddress address = address(parts.group(1));
        int all = address.getAddress().length * Byte.SIZE;
        int bits = parts.group(2) == null ? all : Integer.parseInt(parts.group(2));
        if (bits > all || !isZeroFrom(address.getAddress(), bits)) {
            throw invalid(text);
        }
        return new AddressRange(address, bits);
    }

    /** Reads an IP address; a host name is never looked up. */
    private static InetAddress address(String text) {
        if (!V4.matcher(text).matches() && text.indexOf(':') < 0) {
            throw invalid(text);
        }
        try {
            return InetAddress.getByName(text);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(invalid(text).getMessage(), e);
        }
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException("address range: " + text
                + " (expected: such as 10.0.0.0/8 or 2001:db8::/32, with no bit set after the prefix)");
    }

    private static boolean isZeroFrom(byte[] address, int bits) {
        for (int i = bits; i < address.length * Byte.SIZE; i++) {
            if (bit(address, i)) {
                return false;
            }
        }
        return true;
    }

    private static boolean bit(byte[] address, int number) {
        return (address[number / Byte.SIZE] >> (Byte.SIZE - 1 - number % Byte.SIZE) & 1) != 0;
    }

    /** Whether an address is in the range. */
    public boolean contains(InetAddress address) {
        byte[] prefix = first.getAddress();
        byte[] other = address.getAddress();
        if (other.length != prefix.length) {
            return false;
        }
        for (int i = 0; i < bits; i++) {
            if (bit(prefix, i) != bit(other, i)) {
                return false;
            }
        }
        return true;
    }

    /** The text that {@link #parse} reads. */
    @Override
    public String toString() {
        return first.getHostAddress() + "/" + bits;
    }
}
