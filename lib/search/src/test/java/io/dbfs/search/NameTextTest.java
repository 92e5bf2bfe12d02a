package io.dbfs.search;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Names are bytes, and mostly text. */
final class NameTextTest {
    @Test
    void lettersOfAllAlphabetsBecomeSmall() {
        assertEquals("straße ñandú 猫 αθήνα", fold("STRAßE ÑANDÚ 猫 ΑΘΉΝΑ"));
    }

    private static String fold(String name) {
        return new String(NameText.fold(name.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
    }

    @Test
    void bytesThatAreNoTextStayAsTheyAre() {
        byte[] name = {'A', (byte) 0xFF, (byte) 0xC3, 'B', (byte) 0xC3, (byte) 0x84};
        assertArrayEquals(
                new byte[] {'a', (byte) 0xFF, (byte) 0xC3, 'b', (byte) 0xC3, (byte) 0xA4}, NameText.fold(name));
    }

    @Test
    void everyNameHasSymbolsOfItsOwn() {
        long seed = Seeds.ofRun();
        Random random = new Random(seed);
        for (int i = 0; i < 20_000; i++) {
            byte[] name = new byte[random.nextInt(12)];
            random.nextBytes(name);
            assertArrayEquals(name, NameText.bytes(NameText.symbols(name)), "seed " + seed);
        }
    }

    @Test
    void textIsReadAsJavaReadsIt() {
        String text = "aé€😀\u07FF\u0800\uFFFD";
        assertArrayEquals(text.codePoints().toArray(), NameText.symbols(text.getBytes(StandardCharsets.UTF_8)));
    }
}
