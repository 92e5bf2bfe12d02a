package io.dbfs.common.security;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecoveryKeyTest {
    private static final byte[] SECRET = {1, 2, 3};

    private final RecoveryKey key = RecoveryKey.create();

    @Test
    void onlyThePrivateHalfOpensASecretAndOnlyForItsPurpose() {
        ByteString sealed = RecoveryKey.seal(key.publicKey(), SECRET, "one");
        assertArrayEquals(SECRET, key.open(sealed, "one").orElseThrow());
        assertEquals(Optional.empty(), key.open(sealed, "other"));
        assertEquals(Optional.empty(), RecoveryKey.create().open(sealed, "one"));
        for (int length = 0; length < sealed.size(); length += 7) {
            assertEquals(Optional.empty(), key.open(sealed.substring(0, length), "one"));
        }
    }

    @Test
    void aKeyIsReadAsPeopleSaveIt() {
        for (String text : List.of(
                key.text(),
                "The key:\r\n  " + key.text() + "\r\n\r\nbe careful",
                key.text().toUpperCase(Locale.ROOT).replaceAll("(?<=[0-9A-F]{8})-", "\n"))) {
            assertEquals(key.publicKey(), RecoveryKey.parse(text).publicKey());
        }
    }

    @Test
    void aTypingErrorIsFoundAndNotRepeated() {
        String text = key.text();
        String wrong = text.substring(0, 8) + (text.charAt(8) == '0' ? '1' : '0') + text.substring(9);
        assertEquals(
                "the recovery key has a typing error; compare it with the original",
                assertThrows(IllegalArgumentException.class, () -> RecoveryKey.parse(wrong))
                        .getMessage());
    }

    @Test
    void aPointOfSmallOrderIsNoPublicKey() {
        assertFalse(RecoveryKey.isPublicKey(ByteString.copyFrom(new byte[32])));
    }
}
