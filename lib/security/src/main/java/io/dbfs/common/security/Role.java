package io.dbfs.common.security;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The role of a certificate's holder, which determines what it may call. */
public enum Role {
    /** A process of the supernode. */
    SUPERNODE,
    /** A storage node. */
    NODE,
    /** A mount. */
    MOUNT,
    /** A process that serves the file services. */
    GATEWAY,
    /** A program that uses the file services. */
    CLIENT,
    /** An administrator. */
    ADMIN;

    /** The role as in certificates, tokens and commands: in lower case. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the role has an administrator's rights. A supernode's key is stored next to the key that opens the CA. */
    public boolean administers() {
        return this == ADMIN || this == SUPERNODE;
    }

    /** Whether the role may read and write chunks at a server. */
    public boolean transfersChunks() {
        return this == MOUNT || this == GATEWAY || this == NODE;
    }

    /** Whether the role may send Raft messages to a replica with this role. The processes of a group all have the same role. */
    public boolean replicatesTo(Role replica) {
        return this == replica && (this == SUPERNODE || this == NODE);
    }

    /** The role of this {@link #text}. */
    public static Optional<Role> of(String text) {
        return Arrays.stream(values()).filter(role -> role.text().equals(text)).findFirst();
    }
}
