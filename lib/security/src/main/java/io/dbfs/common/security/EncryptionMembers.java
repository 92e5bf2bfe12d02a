package io.dbfs.common.security;

import com.google.protobuf.ByteString;
import java.util.regex.Pattern;

/** Names the servers whose data directories are encrypted, and their wrapping keys. */
public final class EncryptionMembers {
    private static final String NODE = "node ";
    private static final Pattern VALID = Pattern.compile("(supernode [!-~]{1,240}|node [!-~]{1,120}/[!-~]{1,120})");
    private static final int KEY_ID_BYTES = 8;

    private EncryptionMembers() {}

    public static String supernode(String address) {
        return "supernode " + address;
    }

    public static String node(String cluster, String name) {
        return NODE + cluster + "/" + name;
    }

    public static boolean isNode(String member) {
        return member.startsWith(NODE);
    }

    public static boolean isValid(String member) {
        return VALID.matcher(member).matches();
    }

    /** Returns a name for a wrapping key, which is not secret. */
    public static ByteString keyId(byte[] key) {
        return ByteString.copyFrom(Sha256.of(key), 0, KEY_ID_BYTES);
    }
}
