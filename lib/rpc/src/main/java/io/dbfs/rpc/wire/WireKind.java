package io.dbfs.rpc.wire;

import java.util.Arrays;
import java.util.Optional;

/** The use of a connection: one byte of its preface. */
public enum WireKind {
    /** Unary gRPC calls; see {@code CallService}. */
    CALLS(1),
    /** Chunk data; see {@code chunks.proto}. */
    CHUNKS(2),
    /** Messages between the replicas of a Raft group. */
    RAFT(3);

    private final byte code;

    WireKind(int code) {
        this.code = (byte) code;
    }

    byte code() {
        return code;
    }

    static Optional<WireKind> ofCode(byte code) {
        return Arrays.stream(values()).filter(kind -> kind.code == code).findAny();
    }
}
