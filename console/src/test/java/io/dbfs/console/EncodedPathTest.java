package io.dbfs.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

final class EncodedPathTest {
    @Test
    void allBytesComeBack() {
        byte[] all = new byte[256];
        for (int i = 0; i < all.length; i++) {
            all[i] = (byte) i;
        }
        ByteString path = ByteString.copyFrom(all);
        assertEquals(path, EncodedPath.decode(EncodedPath.encode(path)));
    }

    @Test
    void itIsAsInAddresses() {
        assertEquals("/a-b/caf%C3%A9%20%25", EncodedPath.encode(ByteString.copyFromUtf8("/a-b/café %")));
        // What encodeURIComponent leaves as it is.
        assertEquals(ByteString.copyFromUtf8("/!'()*"), EncodedPath.decode("/!'()*"));
    }

    @Test
    void anythingElseIsRefused() {
        for (String wrong : new String[] {"/%", "/%4", "/%zz", "/é"}) {
            assertThrows(ConsoleRefusal.class, () -> EncodedPath.decode(wrong), wrong);
        }
    }
}
