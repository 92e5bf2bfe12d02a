package io.dbfs.common.security;

import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The identity of a certificate's holder. A certificate stores it as a URI in its subject alternative names, and
 * contains no addresses, because these may change.
 *
 * @param system id of the system that issued the certificate: letters, digits and '-'
 * @param name of the process or person, unique among those of the role: letters, digits, '.', '_' and '-', at most 63
 * @param export name of the export that the holder is limited to; empty: the whole tree
 */
public record PeerIdentity(String system, Role role, String name, String export) {
    /** Begins the names of the certificates that the web console holds for its sessions. */
    public static final String CONSOLE_SESSION_PREFIX = "console-";

    private static final String NAME = "[A-Za-z0-9._-]{1,63}";
    private static final Pattern URI_TEXT =
            Pattern.compile("dbfs://([A-Za-z0-9-]{1,63})/([a-z]+)/(" + NAME + ")(?:/(" + NAME + "))?");

    public PeerIdentity {
        requireName("name", name);
        if (!export.isEmpty()) {
            requireName("export", export);
        }
    }

    private static void requireName(String what, String name) {
        if (!isName(name)) {
            throw new IllegalArgumentException(
                    what + ": " + name + " (expected: 1 to 63 letters, digits, '.', '_' and '-')");
        }
    }

    /** An identity that may use the whole tree. */
    public PeerIdentity(String system, Role role, String name) {
        this(system, role, name, "");
    }

    /** Whether the holder may only use a part of the tree. */
    public boolean isLimited() {
        return !export.isEmpty();
    }

    /** Whether an identity can have this name. */
    public static boolean isName(String name) {
        return name.matches(NAME);
    }

    /** Parses {@link #uri}; empty for any other text. */
    public static Optional<PeerIdentity> parse(String uri) {
        Matcher parts = URI_TEXT.matcher(uri);
        return parts.matches()
                ? Role.of(parts.group(2))
                        .map(role -> new PeerIdentity(
                                parts.group(1), role, parts.group(3), Objects.requireNonNullElse(parts.group(4), "")))
                : Optional.empty();
    }

    /** {@code dbfs://SYSTEM/ROLE/NAME}, and {@code /EXPORT} if it is limited to one. */
    public URI uri() {
        return URI.create("dbfs://" + system + "/" + role.text() + "/" + name + (isLimited() ? "/" + export : ""));
    }

    @Override
    public String toString() {
        return role.text() + " " + name;
    }
}
