package io.dbfs.rpc;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Pattern;

/** A network address: {@code host:port}, {@code [v6]:port}. */
public record HostPort(String host, int port) {
    /** Names, and addresses with a zone. */
    private static final Pattern HOST = Pattern.compile("[0-9A-Za-z:.%_-]{1,255}");

    public HostPort {
        if (host.isEmpty()) {
            throw new IllegalArgumentException("host: empty (expected: a host name or an address)");
        }
        if (port < 0 || port > 65535) {
            throw new IllegalArgumentException("port: " + port + " (expected: 0 to 65535)");
        }
    }

    /**
     * Reads {@code host:port}.
     *
     * @throws IllegalArgumentException with the value and what was expected
     */
    public static HostPort parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon <= 0) {
            throw new IllegalArgumentException("address: " + text + " (expected: host:port)");
        }
        String host = text.substring(0, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        } else if (host.indexOf(':') >= 0) {
            throw new IllegalArgumentException("address: " + text + " (expected: [v6-address]:port)");
        }
        try {
            return new HostPort(host, Integer.parseInt(text.substring(colon + 1)));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("address: " + text + " (expected: host:port)", e);
        }
    }

    /**
     * Checks an address that another process has sent, before it is stored or used.
     *
     * @throws FsException EINVAL if it is invalid
     */
    public static void require(String text) {
        try {
            if (parse(text).hasValidHost()) {
                return;
            }
        } catch (IllegalArgumentException e) {
            throw new FsException(Errno.EINVAL, String.valueOf(e.getMessage()));
        }
        throw new FsException(Errno.EINVAL, "address: " + text + " (expected: a host name or an address, and a port)");
    }

    /** Returns whether gRPC accepts the host. It must be valid in a URI, which {@code 12700.0.1} is not. */
    public boolean hasValidHost() {
        try {
            return HOST.matcher(host).matches() && new URI(null, null, host, port, null, null, null).getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** Another port of the host. */
    public HostPort withPort(int other) {
        return new HostPort(host, other);
    }

    /** Resolves the host now. */
    public InetSocketAddress resolve() {
        return new InetSocketAddress(host, port);
    }

    @Override
    public String toString() {
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
    }
}
