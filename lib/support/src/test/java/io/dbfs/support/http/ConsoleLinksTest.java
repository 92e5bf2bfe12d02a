package io.dbfs.support.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ConsoleLinksTest {
    private Instant now = Instant.EPOCH;
    private final ConsoleLinks links = new ConsoleLinks(() -> now);

    private String create() {
        links.serveAt("https://a:7443");
        return ConsoleLinks.secretIn(links.create(new PeerIdentity("s", Role.ADMIN, "a"), Optional.empty(), true)
                        .getLink())
                .orElseThrow();
    }

    private Optional<Boolean> redeem(String secret) {
        return links.redeem(secret, ConsoleLinks.Grant::readOnly);
    }

    @Test
    void onlyASuccessfulLoginUsesALinkUp() {
        String secret = create();
        assertThrows(
                IllegalStateException.class,
                () -> links.redeem(secret, grant -> {
                    throw new IllegalStateException("refused");
                }));
        assertEquals(Optional.of(true), redeem(secret));
        assertEquals(Optional.empty(), redeem(secret));
    }

    @Test
    void aLinkExpires() {
        String secret = create();
        now = now.plus(ConsoleLinks.LIFETIME);
        assertEquals(Optional.empty(), redeem(secret));
    }

    @Test
    void theOldestLinkMakesRoom() {
        List<String> secrets =
                Stream.generate(this::create).limit(ConsoleLinks.LINKS_MAX + 1).toList();
        assertEquals(Optional.empty(), redeem(secrets.get(0)));
        assertEquals(Optional.of(true), redeem(secrets.get(1)));
    }
}
