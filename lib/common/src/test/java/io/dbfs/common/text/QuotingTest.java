package io.dbfs.common.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.testing.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class QuotingTest {
    @Test
    void namesAreQuotedAsByGnuLs() {
        assertEquals("/a/b-c.é#~", Quoting.name("/a/b-c.é#~"));
        assertEquals("'a b'", Quoting.name("a b"));
        assertEquals("\"it's\"", Quoting.name("it's"));
        assertEquals("'it'\\''s $5'", Quoting.name("it's $5"));
        assertEquals("'a'$'\\n''b'", Quoting.name("a\nb"));
        assertEquals("''$'\\033''[31m'$'\\374\\302\\233'", Quoting.name("\033[31m\udcfc\u009b"));
    }

    @Test
    void messagesAndJsonContainNoControlCharacters() {
        assertEquals("a\\nb\\033", Quoting.line("a\nb\033"));
        assertEquals("\"\\u009b\\\\xfc\"\n", Quoting.json("\"\u009b\udcfc\"\n"));
    }

    @Test
    void anyBytesSurviveTheConversionToText() {
        SplittableRandom random = new SplittableRandom(Seeds.ofRun());
        for (int round = 0; round < 2000; round++) {
            byte[] bytes = new byte[random.nextInt(8)];
            random.nextBytes(bytes);
            ByteString name = ByteString.copyFrom(bytes).concat(ByteString.copyFromUtf8("💀"));
            assertEquals(name, ByteText.encode(ByteText.decode(name)));
        }
    }
}
