package io.dbfs.setup;

import com.google.common.net.InetAddresses;
import io.dbfs.common.CommandFailure;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** This host's address in its network. */
public final class OutgoingAddress {
    private static final Path IPV6_ADDRESSES = Path.of("/proc/net/if_inet6");
    private static final int SCOPE_COLUMN = 3;
    private static final int FLAGS_COLUMN = 4;
    private static final int SCOPE_GLOBAL = 0;
    /** IFA_F_TEMPORARY, IFA_F_DADFAILED and IFA_F_DEPRECATED. */
    private static final int UNSTABLE_FLAGS = 0x01 | 0x08 | 0x20;

    private OutgoingAddress() {}

    /** Returns an IPv4 address or, failing that, an IPv6 address; empty if there is neither. */
    static Optional<String> find() {
        return ipv4().or(OutgoingAddress::ipv6);
    }

    private static Optional<String> ipv6() {
        try {
            return stableIpv6(Files.readAllLines(IPV6_ADDRESSES));
        } catch (IOException ipv6IsDisabled) {
            return Optional.empty();
        }
    }

    /** Returns the first global address in the kernel's table that will not be replaced. Java does not expose these flags. */
    static Optional<String> stableIpv6(List<String> table) {
        return table.stream()
                .map(line -> line.split(" +", -1))
                .filter(row -> Integer.parseInt(row[SCOPE_COLUMN], 16) == SCOPE_GLOBAL
                        && (Integer.parseInt(row[FLAGS_COLUMN], 16) & UNSTABLE_FLAGS) == 0)
                .map(row -> InetAddresses.toAddrString(InetAddresses.fromIPv6BigInteger(new BigInteger(row[0], 16))))
                .findFirst();
    }

    /** The first IPv4 address of an interface that is up, and no loopback; empty if there is none. */
    private static Optional<String> ipv4() {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(OutgoingAddress::isUp)
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                    .map(InetAddress::getHostAddress)
                    .findFirst();
        } catch (SocketException e) {
            return Optional.empty();
        }
    }

    private static boolean isUp(NetworkInterface link) {
        try {
            return link.isUp() && !link.isLoopback();
        } catch (SocketException e) {
            return false;
        }
    }

    /** Returns the address at which other hosts reach this one. Debian maps a host's own name to 127.0.1.1, where no other host reaches it. */
    public static String own() {
        try {
            InetAddress own = InetAddress.getLocalHost();
            if (own instanceof Inet4Address && !own.isLoopbackAddress()) {
                return own.getHostAddress();
            }
        } catch (UnknownHostException e) {
            // As for a loopback address.
        }
        return find().orElseThrow(() ->
                CommandFailure.usage("cannot detect the address of this host (expected: --address HOST)"));
    }
}
