package io.dbfs.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Bytes;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.testing.FuzzInputs;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The input is a pattern, a slash and a name. A matching name must contain the literals that the index searches for. */
public final class GlobFuzzTest {

    @Test
    void storedInputsPass() throws IOException {
        FuzzInputs.replay(getClass(), GlobFuzzTest::fuzzerTestOneInput);
    }

    public static void fuzzerTestOneInput(byte[] input) {
        int slash = Bytes.indexOf(input, (byte) '/');
        byte[] pattern = slash < 0 ? input : Arrays.copyOf(input, slash);
        byte[] name = Arrays.copyOfRange(input, slash + 1, input.length);
        byte[] folded = NameText.bytes(NameText.fold(NameText.symbols(name)));
        for (boolean ignoresCase : new boolean[] {false, true}) {
            Glob glob;
            try {
                glob = new Glob(pattern, ignoresCase);
            } catch (FsException e) {
                assertEquals(Errno.EINVAL, e.errno());
                return;
            }
            if (glob.matches(name)) {
                glob.literals().forEach(literal -> assertTrue(Bytes.indexOf(folded, literal.folded()) >= 0));
            }
        }
    }
}
