package io.dbfs.setup;

import io.dbfs.common.DurableFiles;
import io.dbfs.common.SharedDirectory;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.SecurityDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The key of an enrollment that has not finished. The system binds a name and a use of the token to the key, so an
 * interrupted enrollment can only be repeated with the same one.
 */
record JoiningKey(SecurityDirectory directory) {
    private static final HexFormat HEX = HexFormat.of();

    private Path file() {
        return directory.path().resolve("joining.key");
    }

    /** Returns the key of an earlier attempt with this name. */
    Optional<KeyPair> find(String name) throws IOException {
        if (Files.notExists(file())) {
            return Optional.empty();
        }
        try {
            List<String> lines = Files.readAllLines(file());
            if (!lines.get(0).equals(name)) {
                return Optional.empty();
            }
            KeyFactory factory = KeyFactory.getInstance(lines.get(1));
            return Optional.of(new KeyPair(
                    factory.generatePublic(new X509EncodedKeySpec(HEX.parseHex(lines.get(2)))),
                    factory.generatePrivate(new PKCS8EncodedKeySpec(HEX.parseHex(lines.get(3))))));
        } catch (GeneralSecurityException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException(file() + " is damaged; delete it, and repeat the command", e);
        }
    }

    /** Creates a key and stores it durably. */
    KeyPair create(String name) throws IOException {
        KeyPair keys = Certificates.newKeys();
        List<String> lines = List.of(
                name,
                keys.getPublic().getAlgorithm(),
                HEX.formatHex(keys.getPublic().getEncoded()),
                HEX.formatHex(keys.getPrivate().getEncoded()));
        SharedDirectory.create(directory.path());
        DurableFiles.replaceForOwner(file(), String.join("\n", lines) + "\n", "rw-------");
        return keys;
    }

    void delete() throws IOException {
        DurableFiles.delete(file());
    }
}
