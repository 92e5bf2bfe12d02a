package io.dbfs.common.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PeerIdentityTest {
    @Test
    void aUriIsReadBackAsItWas() {
        for (PeerIdentity identity : new PeerIdentity[] {
            new PeerIdentity("s-1", Role.NODE, "a"), new PeerIdentity("s-1", Role.MOUNT, "laptop", "projects")
        }) {
            assertEquals(
                    Optional.of(identity), PeerIdentity.parse(identity.uri().toString()));
        }
        assertEquals(
                "dbfs://s-1/mount/laptop/projects",
                new PeerIdentity("s-1", Role.MOUNT, "laptop", "projects").uri().toString());
    }

    @Test
    void anythingElseIsNoIdentity() {
        for (String text : new String[] {
            "", "dbfs://s/mount", "dbfs://s/mount/a/", "dbfs://s/mount/a/b/c", "dbfs://s/king/a", "https://s/mount/a"
        }) {
            assertEquals(Optional.empty(), PeerIdentity.parse(text), text);
        }
        assertThrows(IllegalArgumentException.class, () -> new PeerIdentity("s", Role.MOUNT, "a b"));
        assertThrows(IllegalArgumentException.class, () -> new PeerIdentity("s", Role.MOUNT, "a", "../b"));
    }
}
