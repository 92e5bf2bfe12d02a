package io.dbfs.test.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import org.bouncycastle.crypto.engines.AESEngine;
import org.bouncycastle.crypto.generators.SCrypt;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.modes.CTRModeCipher;
import org.bouncycastle.crypto.modes.SICBlockCipher;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;

/**
 * The key file of a restic repository. restic chooses its scrypt parameters so that each command spends half a second of CPU time on the
 * password, and has no option for others. One backup takes about ten commands.
 */
public final class ResticKey {
    private static final int SCRYPT_N = 2;
    private static final byte[] SALT = new byte[64];
    private static final byte[] NONCE = "nonce of a test.".getBytes(UTF_8);

    private ResticKey() {}

    /** Replaces the key files of a local repository with one for the same password that costs no time. */
    public static void weaken(Path repository, Path passwordFile) {
        String masterKey =
                Shell.run(repository, "restic --no-cache --no-lock -q -r . -p '" + passwordFile + "' cat masterkey");
        try {
            byte[] password = Files.readString(passwordFile).strip().getBytes(UTF_8);
            byte[] sealed = seal(masterKey.getBytes(UTF_8), SCrypt.generate(password, SALT, SCRYPT_N, 1, 1, 64));
            JsonObject key = new JsonObject();
            key.addProperty("kdf", "scrypt");
            key.addProperty("N", SCRYPT_N);
            key.addProperty("r", 1);
            key.addProperty("p", 1);
            key.addProperty("salt", Base64.getEncoder().encodeToString(SALT));
            key.addProperty("data", Base64.getEncoder().encodeToString(sealed));
            Shell.run(repository, "rm -f keys/*");
            String name = Hashing.sha256().hashString(key.toString(), UTF_8).toString();
            Files.writeString(repository.resolve("keys").resolve(name), key.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Encrypts as restic does. The 64 bytes of the key are those for AES-256-CTR, and then k and r of Poly1305-AES. */
    private static byte[] seal(byte[] plain, byte[] key) {
        CTRModeCipher cipher = SICBlockCipher.newInstance(AESEngine.newInstance());
        cipher.init(true, new ParametersWithIV(new KeyParameter(key, 0, 32), NONCE));
        byte[] encrypted = new byte[plain.length];
        cipher.processBytes(plain, 0, plain.length, encrypted, 0);

        Poly1305 mac = new Poly1305(AESEngine.newInstance());
        byte[] macKey = Bytes.concat(Arrays.copyOfRange(key, 48, 64), Arrays.copyOfRange(key, 32, 48));
        mac.init(new ParametersWithIV(new KeyParameter(macKey), NONCE));
        mac.update(encrypted, 0, encrypted.length);
        byte[] tag = new byte[mac.getMacSize()];
        mac.doFinal(tag, 0);
        return Bytes.concat(NONCE, encrypted, tag);
    }
}
