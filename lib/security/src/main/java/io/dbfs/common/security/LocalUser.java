package io.dbfs.common.security;

/**
 * The user who owns the socket of a loopback peer; see {@link LocalPeers}.
 *
 * @param uid unsigned
 * @param isPrivileged whether the user is root or the owner of the system, who may make every call and act as any user
 */
public record LocalUser(int uid, boolean isPrivileged) {
    /** Returns the identity of a privileged user in a call: an administrator, or a node for the calls that only nodes make. */
    public PeerIdentity identityFor(CallPolicy method) {
        Role role = method.allows(Role.ADMIN) ? Role.ADMIN : Role.NODE;
        return new PeerIdentity("local", role, "uid-" + Integer.toUnsignedString(uid));
    }

    @Override
    public String toString() {
        return "local user " + Integer.toUnsignedString(uid);
    }
}
