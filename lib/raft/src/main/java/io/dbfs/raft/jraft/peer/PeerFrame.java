package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import io.dbfs.rpc.wire.WireConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A request to a peer or its reply: a header with an id of eight bytes, most significant first, and the code of its {@link
 * PeerCall}, or 0 for an error; then the message.
 *
 * @param id chosen by the sender of the request; the reply has the same
 */
record PeerFrame(long id, byte code, byte[] body) {
    private static final byte ERROR = 0;
    private static final int HEADER_BYTES = Long.BYTES + 1;

    static PeerFrame reply(long id, PeerCall call, Message message) {
        boolean isError = message instanceof ErrorResponse && !(call.reply() instanceof ErrorResponse);
        return new PeerFrame(id, isError ? ERROR : call.code(), encode(message));
    }

    /**
     * Waits for the next frame.
     *
     * @return null if the peer closed the connection
     */
    static @Nullable PeerFrame receive(WireConnection connection) throws IOException {
        byte[] header = connection.receive();
        return header == null ? null : of(header, connection);
    }

    /** Receives the frame of a header. */
    static PeerFrame of(byte[] header, WireConnection connection) throws IOException {
        if (header.length != HEADER_BYTES) {
            throw new IOException("header of " + header.length + " bytes (expected: " + HEADER_BYTES + ")");
        }
        return new PeerFrame(ByteBuffer.wrap(header).getLong(), header[Long.BYTES], connection.receivePayload());
    }

    /** Sends a request. */
    void send(WireConnection connection) throws IOException {
        connection.send(header(), ByteBuffer.wrap(body));
    }

    /** Sends a reply, without waiting for the peer. */
    void reply(WireConnection connection) throws IOException {
        connection.reply(header(), ByteBuffer.wrap(body));
    }

    private byte[] header() {
        return ByteBuffer.allocate(HEADER_BYTES).putLong(id).put(code).array();
    }

    /** The type of the request. */
    PeerCall call() throws IOException {
        return PeerCall.ofCode(code).orElseThrow(() -> new IOException("call: " + code + " (expected: a known one)"));
    }

    Message requestTo(PeerCall call) throws IOException {
        return call.request().getParserForType().parseFrom(body);
    }

    /** The reply, or the error. */
    Message replyTo(PeerCall call) throws IOException {
        if (code == ERROR) {
            return ErrorResponse.parseFrom(body);
        }
        if (code != call.code()) {
            throw new IOException("reply: " + code + " (expected: " + call.code() + " or " + ERROR + ")");
        }
        return call.reply().getParserForType().parseFrom(body);
    }

    static byte[] encode(Message message) {
        byte[] bytes = new byte[message.getSerializedSize()];
        try {
            message.writeTo(CodedOutputStream.newInstance(bytes));
        } catch (IOException e) {
            // Cannot happen: the array has the message's size.
            throw new UncheckedIOException(e);
        }
        return bytes;
    }
}
