package io.dbfs.supernode.authority;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.supernode.authority.AuthorityFiles.Founded;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NewSystemTest {
    @TempDir
    private Path directory;

    @Test
    void anyOfSeveralHostsCanTakeTheAuthorityIntoTheState() throws IOException {
        SecurityDirectory a = new SecurityDirectory(directory.resolve("a"));
        SecurityDirectory b = new SecurityDirectory(directory.resolve("b"));
        List<Role> roles = List.of(Role.SUPERNODE, Role.NODE);
        NewSystem.foundAllowingPlain(
                List.of(new NewSystem.Host(a, "a", roles), new NewSystem.Host(b, "b", roles)), Instant.now());

        AuthorityFiles first = new AuthorityFiles(a.of(Role.SUPERNODE));
        AuthorityFiles second = new AuthorityFiles(b.of(Role.SUPERNODE));
        assertArrayEquals(
                first.groupKey().orElseThrow().bytes(),
                second.groupKey().orElseThrow().bytes());
        Founded founded = second.founded().orElseThrow();
        assertEquals(first.founded().orElseThrow().issued(), founded.issued());
        assertEquals(4, founded.issued().size());
        assertTrue(founded.allowsPlain());
        assertEquals("b", Credentials.load(b.of(Role.NODE)).identity().name());
    }
}
