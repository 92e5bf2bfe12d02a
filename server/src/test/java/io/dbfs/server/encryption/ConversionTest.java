package io.dbfs.server.encryption;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moving the files needs no encryption by the kernel; {@link VaultIT} covers both together. */
final class ConversionTest {
    private static final String IDENTITY = "format 4\nrole node\ngroup main\n";
    private static final String MARKER_OF_RELEASE_0_3 = "format 4\nrole encrypted storage\ngroup any\n";

    @TempDir
    Path data;

    @Test
    void aConversionThatRelease03HasBegunIsContinued() throws IOException {
        Path contents = Files.createDirectory(data.resolve(Vault.CONTENTS));
        Files.writeString(contents.resolve("IDENTITY"), IDENTITY);
        Files.writeString(data.resolve("IDENTITY"), MARKER_OF_RELEASE_0_3);
        Files.writeString(data.resolve("NODE"), "1");

        new Conversion(data, () -> false).run();

        assertEquals(IDENTITY, Files.readString(contents.resolve("IDENTITY")));
        assertEquals("1", Files.readString(contents.resolve("NODE")));
    }

    @Test
    void release03CanContinueAConversionAfterARollback() throws IOException {
        Files.createDirectory(data.resolve(Vault.CONTENTS));
        Files.writeString(data.resolve("IDENTITY"), IDENTITY);

        new Conversion(data, () -> false).run();

        assertEquals(MARKER_OF_RELEASE_0_3, Files.readString(data.resolve("IDENTITY")));
    }

    @Test
    void theRemedyForTheRootFilesystemIsAnotherDisk() throws IOException {
        String message = Conversion.unsupported(Path.of("/no-such-directory/disk1"));
        assertTrue(message.contains("--data DIR"), message);
        assertFalse(message.contains("unmount"), message);
    }
}
