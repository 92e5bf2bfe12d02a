package io.dbfs.services.client;

import io.dbfs.common.security.BearerToken;
import io.dbfs.common.security.TransportSecurity;
import io.grpc.Metadata;
import javax.net.ssl.SSLException;

/** The identity and credentials with which a client calls gateways. Immutable. */
public final class ClientAccess {
    private final Metadata headers = new Metadata();
    private final TransportSecurity security;

    private ClientAccess(Metadata.Key<String> header, String value, TransportSecurity security) {
        headers.put(header, value);
        this.security = security;
    }

    /**
     * Returns access for a host that belongs to the system, or for a system that does not encrypt.
     *
     * @param user "uid:gid[,gid...]"; with TLS, it applies only to the certificates of mounts
     * @param security with the host's certificate, or none
     */
    public static ClientAccess of(String user, TransportSecurity security) {
        return new ClientAccess(GatewayProtocol.USER, user, security);
    }

    /**
     * Returns access by token, which works on any host. The token is sent only over TLS, and only to gateways of its
     * own system.
     *
     * @param text of a user's token, as {@code dbfs user token} prints it
     * @throws IllegalArgumentException if it is invalid; the message does not repeat it
     */
    public static ClientAccess withToken(String text) {
        BearerToken token = BearerToken.parse(text);
        try {
            return new ClientAccess(
                    GatewayProtocol.AUTHORIZATION, "Bearer " + token.text(), TransportSecurity.withToken(token));
        } catch (SSLException e) {
            throw new IllegalStateException("TLS does not work here: " + e.getMessage(), e);
        }
    }

    Metadata headers() {
        return headers;
    }

    TransportSecurity security() {
        return security;
    }
}
