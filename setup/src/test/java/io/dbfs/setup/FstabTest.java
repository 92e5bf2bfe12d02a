package io.dbfs.setup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.CommandFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FstabTest {
    private static final Path MOUNT = Path.of("/mnt/dbfs");
    private static final Fstab.Entry ENTRY = new Fstab.Entry("dbfs", List.of("ro", "nofail"));
    private static final String LINE = "dbfs /mnt/dbfs dbfs ro,nofail 0 0\n";
    private static final String OTHERS =
            "# caf\u00e9 in Latin-1\r\n#dbfs /mnt/dbfs dbfs defaults\n\nUUID=1\t/\text4\tdefaults 0 1\nbroken\n/x /\\000 ext4\n";

    @Test
    void anEntryIsAddedOnceAndRemovedWithoutATrace() {
        Fstab added = new Fstab(OTHERS).with(MOUNT, ENTRY);
        assertEquals(OTHERS + LINE, added.text());
        assertEquals(added, added.with(MOUNT, ENTRY));
        assertEquals(OTHERS, added.without(MOUNT).text());
    }

    @Test
    void aLastLineWithoutANewlineStaysALineOfItsOwn() {
        assertEquals(
                "a /b ext4\n" + LINE, new Fstab("a /b ext4").with(MOUNT, ENTRY).text());
    }

    @Test
    void earlierEntriesAreReplacedInPlace() {
        Fstab before = new Fstab(" a:7400  /mnt//dbfs/  fuse.dbfs\n" + OTHERS + "b:7400 /mnt/dbfs dbfs rw 0 0\n");
        assertEquals(Optional.of(new Fstab.Entry("a:7400", List.of())), before.find(MOUNT));
        assertEquals(LINE + OTHERS, before.with(MOUNT, ENTRY).text());
    }

    @Test
    void theEntryOfAnotherFilesystemIsNeverChanged() {
        Fstab nfs = new Fstab("server:/x /mnt/dbfs nfs defaults 0 0\n");
        assertThrows(CommandFailure.class, () -> nfs.with(MOUNT, ENTRY));
        assertEquals(nfs, nfs.without(MOUNT));
    }

    @Test
    void blanksNewlinesAndBackslashesAreEscaped() {
        Path odd = Path.of("/mnt/a b\tc\nd\\e$");
        Fstab added = new Fstab("").with(odd, ENTRY);
        assertEquals("dbfs /mnt/a\\040b\\011c\\012d\\134e$ dbfs ro,nofail 0 0\n", added.text());
        assertEquals(Optional.of(ENTRY), added.find(odd));
    }

    @Test
    void writingKeepsBytesModeAndLink(@TempDir Path directory) throws IOException {
        Path real = Files.writeString(directory.resolve("real"), OTHERS, StandardCharsets.ISO_8859_1);
        Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rw-r-----"));
        Path link = Files.createSymbolicLink(directory.resolve("fstab"), real);
        Fstab.read(link).with(MOUNT, ENTRY).write(link);
        assertTrue(Files.isSymbolicLink(link));
        assertArrayEquals((OTHERS + LINE).getBytes(StandardCharsets.ISO_8859_1), Files.readAllBytes(real));
        assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(real)));
    }

    @Test
    void anExistingEntryKeepsWhatTheCommandDoesNotName() {
        Optional<Fstab.Entry> before = Optional.of(new Fstab.Entry("a:7400", List.of("noauto", "ro", "nofail")));
        Fstab.Entry kept = PersistentMountSetup.entry(before, Optional.empty(), List.of());
        assertEquals(
                new Fstab.Entry("a:7400", List.of("ro", "nofail", "_netdev", "x-systemd.after=dbfs-servers.target")),
                kept);
        assertEquals(kept, PersistentMountSetup.entry(Optional.of(kept), Optional.empty(), List.of()));
    }
}
