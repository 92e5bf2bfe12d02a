package io.dbfs.natives;

import java.lang.ref.Reference;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import jnr.ffi.Memory;
import jnr.ffi.Pointer;

/** The host's user database, with all sources that nsswitch.conf(5) names. Lookups may block. Thread-safe. */
public final class UserDatabase {
    private static final int ENOENT = 2;
    private static final int ERANGE = 34;
    private static final int POINTER_BYTES = SystemCalls.RUNTIME.addressSize();

    /** {@code struct passwd} has a name, a password, a uid and a gid, followed by three more strings. */
    private static final int ENTRY_BYTES = 5 * POINTER_BYTES + 2 * Integer.BYTES;

    private static final int GID_OFFSET = 2 * POINTER_BYTES + Integer.BYTES;
    private static final int STRINGS_BYTES_MIN = 1 << 10;
    private static final int STRINGS_BYTES_MAX = 1 << 20;
    private static final int GROUPS_EXPECTED = 32;

    private UserDatabase() {}

    /** Returns the ids of a user's groups, beginning with the primary group. Empty if the user has no entry. */
    public static List<Integer> groups(int uid) throws NativeException {
        for (int bytes = STRINGS_BYTES_MIN; ; bytes *= 2) {
            // The entry is followed by its strings, so that one reference keeps both allocated.
            Pointer entry = Memory.allocateDirect(SystemCalls.RUNTIME, ENTRY_BYTES + bytes);
            Pointer found = Memory.allocateDirect(SystemCalls.RUNTIME, POINTER_BYTES);
            int errno = SystemCalls.C.getpwuid_r(uid, entry, entry.slice(ENTRY_BYTES), bytes, found);
            if (errno == 0 || errno == ENOENT) {
                return found.getAddress(0) == 0 ? List.of() : groups(entry);
            }
            if (errno != ERANGE || bytes == STRINGS_BYTES_MAX) {
                throw new NativeException("getpwuid_r", errno);
            }
        }
    }

    private static List<Integer> groups(Pointer entry) {
        int primary = entry.getInt(GID_OFFSET);
        int[] count = {GROUPS_EXPECTED};
        int[] groups;
        int result;
        do {
            // If the array is too small, the call stores the required length.
            groups = new int[count[0]];
            try {
                result = SystemCalls.C.getgrouplist(entry.getPointer(0), primary, groups, count);
            } finally {
                Reference.reachabilityFence(entry);
            }
        } while (result < 0 && count[0] > groups.length);
        return IntStream.concat(IntStream.of(primary), Arrays.stream(groups, 0, result < 0 ? 0 : count[0]))
                .distinct()
                .boxed()
                .toList();
    }
}
