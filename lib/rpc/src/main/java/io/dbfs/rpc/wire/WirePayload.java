package io.dbfs.rpc.wire;

import java.io.IOException;
import java.nio.channels.WritableByteChannel;

/** A payload that writes itself to a connection, such as a range of a file that is sent without copying. */
public interface WirePayload {
    /** The length. */
    int bytes();

    /**
     * Writes some of the payload.
     *
     * @param from the number of bytes already written
     * @return the number of bytes written: 0 if a non-blocking channel is full
     * @throws IOException if reading or sending fails. The connection cannot be used any more
     */
    int writeTo(WritableByteChannel channel, int from) throws IOException;
}
