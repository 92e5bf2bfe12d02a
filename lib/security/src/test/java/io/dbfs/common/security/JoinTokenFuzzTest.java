package io.dbfs.common.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.testing.FuzzInputs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Any text is rejected as a token, or is parsed into one that survives a round trip. */
public final class JoinTokenFuzzTest {

    @Test
    void storedInputsPass() throws IOException {
        FuzzInputs.replay(getClass(), JoinTokenFuzzTest::fuzzerTestOneInput);
    }

    public static void fuzzerTestOneInput(byte[] input) {
        JoinToken token;
        try {
            token = JoinToken.parse(new String(input, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            assertTrue(String.valueOf(e.getMessage()).startsWith("token: "), e::toString);
            assertEquals(1, String.valueOf(e.getMessage()).lines().count(), e::toString);
            return;
        }
        assertEquals(token, JoinToken.parse(token.text()));
    }
}
