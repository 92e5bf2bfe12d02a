package io.dbfs.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.testing.FuzzInputs;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Whether HTTP/2 frames or TLS records are complete must not depend on how the network has split them. */
public final class ClientFramesFuzzTest {

    @Test
    void storedInputsPass() throws IOException {
        FuzzInputs.replay(getClass(), ClientFramesFuzzTest::fuzzerTestOneInput);
    }

    public static void fuzzerTestOneInput(byte[] input) {
        ClientFrames whole = new ClientFrames();
        whole.received(Unpooled.wrappedBuffer(input));
        ClientFrames split = new ClientFrames();
        for (int at = 0; at < input.length; at++) {
            split.received(Unpooled.wrappedBuffer(input, at, 1));
        }
        assertEquals(whole.isIncomplete(), split.isIncomplete());
    }
}
