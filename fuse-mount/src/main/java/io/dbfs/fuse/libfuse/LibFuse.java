package io.dbfs.fuse.libfuse;

import io.dbfs.fuse.MountException;
import io.dbfs.natives.NativeLibraries;
import java.util.Locale;
import jnr.ffi.Pointer;
import jnr.ffi.annotations.IgnoreError;
import org.jspecify.annotations.Nullable;

/**
 * Functions of libfuse 2.9, named without the prefix {@code fuse_} and in camel case. Only symbols whose default version is the
 * newest are included: a plain lookup of {@code fuse_new} would find an obsolete version.
 */
public interface LibFuse {
    /** The library, loaded once. */
    static LibFuse instance() {
        return Holder.get();
    }

    /** fuse_setup: mounts and creates a path-API session; null on failure, with a message on stderr. */
    @IgnoreError
    Pointer setup(
            int argumentCount,
            Pointer arguments,
            Pointer operations,
            long operationsSize,
            Pointer mountPointCell,
            Pointer multithreadedCell,
            Pointer userData);

    /** fuse_unmount: closes the channel, and unmounts if still mounted. */
    @IgnoreError
    void unmount(String mountPoint, Pointer channel);

    /** fuse_destroy: frees a path-API session. */
    @IgnoreError
    void destroy(Pointer fuse);

    @IgnoreError
    Pointer getSession(Pointer fuse);

    @IgnoreError
    Pointer sessionNextChan(Pointer session, Pointer previous);

    @IgnoreError
    long chanBufsize(Pointer channel);

    /** fuse_chan_recv: waits for a request; its length, 0 at the end, or a negated errno. */
    @IgnoreError
    int chanRecv(long channelCell, long buffer, long size);

    @IgnoreError
    void sessionProcess(long session, long buffer, long length, long channel);

    /** fuse_get_context: the caller, valid within a callback. */
    @IgnoreError
    Pointer getContext();

    /** Loads the library on first use. */
    final class Holder {
        private static @Nullable LibFuse loaded;

        private Holder() {}

        /** Not a static initializer, which would wrap the message about a missing library in an error. */
        private static synchronized LibFuse get() {
            if (loaded == null) {
                loaded = load();
            }
            return loaded;
        }

        private static LibFuse load() {
            try {
                return NativeLibraries.loader(LibFuse.class)
                        .mapper((name, context) -> "fuse_" + snakeCase(name))
                        .load("libfuse.so.2");
            } catch (UnsatisfiedLinkError e) {
                throw new MountException(
                        "mount option fuse=jnr: libfuse.so.2 cannot be loaded (install the package libfuse2, or remove the option)",
                        e);
            }
        }

        private static String snakeCase(String name) {
            return name.replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
        }
    }
}
