package io.dbfs.natives;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;

/** The kernel's encryption of directories (fscrypt), with version 2 policies. It needs no privileges. */
public final class Fscrypt {
    /** AES-256-XTS needs a key of this length. */
    public static final int KEY_BYTES = 64;

    private static final long SET_POLICY = 0x800c6613L;
    private static final long ADD_KEY = 0xc0506617L;
    private static final long REMOVE_KEY = 0xc0406618L;
    private static final long GET_KEY_STATUS = 0xc080661aL;

    private static final int ADD_KEY_BYTES = 80;
    private static final int RAW_SIZE_OFFSET = 40;
    private static final int KEY_STATUS_BYTES = 128;
    private static final int STATUS_OFFSET = 64;
    private static final int STATUS_PRESENT = 2;
    private static final int STATUS_INCOMPLETELY_REMOVED = 3;
    private static final int REMOVE_KEY_BYTES = 64;
    private static final int BY_IDENTIFIER = 2;
    private static final int ID_OFFSET = 8;
    private static final int ID_BYTES = 16;

    /** Version 2, AES-256-XTS for contents, AES-256-CTS for names, and names padded to 32 bytes. */
    private static final byte[] POLICY = {2, 1, 4, 3, 0, 0, 0, 0};

    private static final int O_CLOEXEC = 02000000;
    private static final int ENOTTY = 25;
    private static final int EOPNOTSUPP = 95;
    private static final int ENOKEY = 126;

    private Fscrypt() {}

    /** Returns whether the filesystem of an existing directory can encrypt. */
    public static boolean isSupported(Path directory) throws NativeException {
        try {
            control(
                    directory,
                    GET_KEY_STATUS,
                    specifier(KEY_STATUS_BYTES, new byte[ID_BYTES]).array());
            return true;
        } catch (NativeException e) {
            if (e.errno() == ENOTTY || e.errno() == EOPNOTSUPP) {
                return false;
            }
            throw e;
        }
    }

    /** Adds a key to the filesystem of a directory, which unlocks the directories that use it. Returns the key's identifier. */
    public static byte[] addKey(Path directory, byte[] key) throws NativeException {
        byte[] argument = specifier(ADD_KEY_BYTES + key.length, new byte[ID_BYTES])
                .putInt(RAW_SIZE_OFFSET, key.length)
                .put(ADD_KEY_BYTES, key)
                .array();
        try {
            control(directory, ADD_KEY, argument);
            return Arrays.copyOfRange(argument, ID_OFFSET, ID_OFFSET + ID_BYTES);
        } finally {
            Arrays.fill(argument, (byte) 0);
        }
    }

    /** Encrypts an empty directory with a key that has been added. For an encrypted directory, it fails unless that has this key. */
    public static void setPolicy(Path directory, byte[] id) throws NativeException {
        control(
                directory,
                SET_POLICY,
                ByteBuffer.allocate(POLICY.length + ID_BYTES)
                        .put(POLICY)
                        .put(id)
                        .array());
    }

    /** The result of {@link #removeKey}. */
    public enum Removal {
        COMPLETE,
        /** Files that are still open remain readable. */
        FILES_BUSY,
        /** Another user has also added the key, so all files remain readable. */
        OTHER_USERS
    }

    /** Removes this user's claim to a key, if there is one. */
    public static Removal removeKey(Path directory, byte[] id) throws NativeException {
        try {
            control(directory, REMOVE_KEY, specifier(REMOVE_KEY_BYTES, id).array());
        } catch (NativeException e) {
            if (e.errno() != ENOKEY) {
                throw e;
            }
        }
        // Unlike the flags of the removal, the status also covers a key to which this user had no claim.
        byte[] status = specifier(KEY_STATUS_BYTES, id).array();
        control(directory, GET_KEY_STATUS, status);
        return switch (ByteBuffer.wrap(status).order(ByteOrder.nativeOrder()).getInt(STATUS_OFFSET)) {
            case STATUS_PRESENT -> Removal.OTHER_USERS;
            case STATUS_INCOMPLETELY_REMOVED -> Removal.FILES_BUSY;
            default -> Removal.COMPLETE;
        };
    }

    private static ByteBuffer specifier(int size, byte[] id) {
        return ByteBuffer.allocate(size)
                .order(ByteOrder.nativeOrder())
                .putInt(0, BY_IDENTIFIER)
                .put(ID_OFFSET, id);
    }

    private static void control(Path directory, long request, byte[] argument) throws NativeException {
        try (Descriptor opened =
                Descriptor.of("open " + directory, SystemCalls.C.open(directory.toString(), O_CLOEXEC))) {
            opened.call("encryption of " + directory, number -> SystemCalls.C.ioctl(number, request, argument));
        }
    }
}
