package io.dbfs.services.client;

import io.grpc.Metadata;

/** The constants that gateways and their clients share, apart from those in {@code files.proto}. */
public final class GatewayProtocol {
    /** The request header with the caller's IDs: "uid:gid[,gid...]". */
    public static final Metadata.Key<String> USER = Metadata.Key.of("dbfs-user", Metadata.ASCII_STRING_MARSHALLER);

    /** The request header with a user's token: "Bearer TOKEN". */
    public static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    /** The default amount of file data in one message. With larger messages, gRPC's clients keep allocating new buffers. */
    public static final int DEFAULT_MESSAGE_BYTES = 512 << 10;

    private GatewayProtocol() {}
}
