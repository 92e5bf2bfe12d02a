package io.dbfs.fuse.libfuse;

import io.dbfs.fuse.MountException;
import io.dbfs.natives.NativeLibraries;
import java.util.List;
import jnr.ffi.annotations.IgnoreError;
import org.jspecify.annotations.Nullable;

/** The function of libfuse 3 that opens a mount for the kernel adapter, directly as root or through fusermount3(1). */
public final class LibFuse3 {
    /** libfuse 3.17 changed the version in the file name, but not this function. */
    private static final List<String> FILES = List.of("libfuse3.so.3", "libfuse3.so.4");

    private static @Nullable Functions functions;

    private LibFuse3() {}

    /**
     * Loads the library, unless it is loaded already.
     *
     * @throws MountException if it is not installed
     */
    public static synchronized Functions load() {
        MountException missing = new MountException("libfuse 3 cannot be loaded (install the package fuse3)");
        for (int i = 0; functions == null && i < FILES.size(); i++) {
            try {
                functions = NativeLibraries.loader(Functions.class).load(FILES.get(i));
            } catch (UnsatisfiedLinkError e) {
                missing.addSuppressed(e);
            }
        }
        if (functions == null) {
            throw missing;
        }
        return functions;
    }

    /** Native function names; public because the generated implementation is in another class loader. */
    public interface Functions {
        /** Mounts, and returns the descriptor of the connection. On failure, prints the cause and returns -1. */
        @IgnoreError
        int fuse_open_channel(String mountPoint, String options);
    }
}
