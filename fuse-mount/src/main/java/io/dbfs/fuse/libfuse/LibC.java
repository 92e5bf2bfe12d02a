package io.dbfs.fuse.libfuse;

import io.dbfs.natives.NativeLibraries;
import java.util.Arrays;
import jnr.ffi.LastError;
import jnr.ffi.Pointer;
import jnr.ffi.Runtime;
import org.jspecify.annotations.Nullable;

/** C library functions. Addresses and sizes are plain longs, which avoids allocations. */
public final class LibC {
    private static final Functions FUNCTIONS =
            NativeLibraries.loader(Functions.class).load("c");
    private static final Runtime RUNTIME = Runtime.getRuntime(FUNCTIONS);

    private static final int MFD_CLOEXEC = 1;
    private static final long FS_IOC_GETFLAGS = 0x80086601L;
    private static final long FS_IOC_SETFLAGS = 0x40086602L;
    private static final int FS_IMMUTABLE_FL = 0x10;
    private static final int O_RDONLY = 0;
    private static final int O_WRONLY = 1;
    private static final int O_APPEND = 0x400;
    private static final int PROT_READ = 1;
    private static final int PROT_WRITE = 2;
    private static final int MAP_PRIVATE = 0x02;
    private static final int MAP_ANONYMOUS = 0x20;
    private static final int MADV_DONTNEED = 4;

    /** The same on all architectures. The C library has a function for it only since version 2.34. */
    private static final long SYS_CLOSE_RANGE = 436;

    private static final long CLOSE_RANGE_UNSHARE = 2;

    private LibC() {}

    /** Whether the effective user is root. */
    public static boolean isRoot() {
        return FUNCTIONS.geteuid() == 0;
    }

    /** The size of the kernel's memory pages. */
    public static int pageBytes() {
        return FUNCTIONS.getpagesize();
    }

    /** Creates an empty file in memory, whose name shows in /proc: its descriptor, or the negated errno. */
    static int createMemoryFile(String name) {
        int descriptor = FUNCTIONS.memfd_create(name, MFD_CLOEXEC);
        return descriptor >= 0 ? descriptor : -LastError.getLastError(RUNTIME);
    }

    /** open(2) for appending: the descriptor, or a negative number. */
    static int openToAppend(String path) {
        return FUNCTIONS.open(path, O_WRONLY | O_APPEND);
    }

    /** dup(2): the new descriptor, or a negative number. */
    static int duplicate(int descriptor) {
        return FUNCTIONS.dup(descriptor);
    }

    /** dup2(2): makes {@code as} a copy of {@code descriptor}; negative if that fails. */
    static int duplicate(int descriptor, int as) {
        return FUNCTIONS.dup2(descriptor, as);
    }

    /** close(2). */
    public static void close(int descriptor) {
        FUNCTIONS.close(descriptor);
    }

    /**
     * Gives the calling thread its own table of descriptors with only these in it. Negative numbers are ignored. Does nothing without
     * close_range(2), which Linux has since 5.9.
     */
    public static void keepOnlyInThread(int... descriptors) {
        int[] kept = descriptors.clone();
        Arrays.sort(kept);
        long end = Integer.MAX_VALUE;
        for (int i = kept.length - 1; i >= 0 && kept[i] >= 0; i--) {
            closeInThread(kept[i] + 1L, end);
            end = kept[i];
        }
        closeInThread(0, end);
    }

    private static void closeInThread(long first, long end) {
        if (first < end) {
            var _ = FUNCTIONS.syscall(SYS_CLOSE_RANGE, first, end - 1, CLOSE_RANGE_UNSHARE);
        }
    }

    /** Sets or clears the immutable attribute of a directory, as chattr(1) does: 0, or the negated errno. */
    public static int setImmutable(String directory, boolean immutable) {
        int descriptor = FUNCTIONS.open(directory, O_RDONLY);
        if (descriptor < 0) {
            return -LastError.getLastError(RUNTIME);
        }
        try {
            int[] flags = new int[1];
            int result = FUNCTIONS.ioctl(descriptor, FS_IOC_GETFLAGS, flags);
            if (result == 0 && ((flags[0] & FS_IMMUTABLE_FL) != 0) != immutable) {
                flags[0] ^= FS_IMMUTABLE_FL;
                result = FUNCTIONS.ioctl(descriptor, FS_IOC_SETFLAGS, flags);
            }
            return result == 0 ? 0 : -LastError.getLastError(RUNTIME);
        } finally {
            close(descriptor);
        }
    }

    /** umount2(2): 0, or the negated errno. */
    static int unmount(String path, int flags) {
        return FUNCTIONS.umount2(path, flags) == 0 ? 0 : -LastError.getLastError(RUNTIME);
    }

    /** mount(2) without a type and data, as for bind mounts: 0, or the negated errno. */
    public static int mount(String source, String directory, long flags) {
        return FUNCTIONS.mount(source, directory, null, flags, null) == 0 ? 0 : -LastError.getLastError(RUNTIME);
    }

    /** read(2): the number of bytes, or the negated errno. */
    public static long read(int descriptor, long address, long length) {
        long count = FUNCTIONS.read(descriptor, address, length);
        return count >= 0 ? count : -LastError.getLastError(RUNTIME);
    }

    /** write(2): the number of bytes, or the negated errno. */
    public static long write(int descriptor, long address, long length) {
        long count = FUNCTIONS.write(descriptor, address, length);
        return count >= 0 ? count : -LastError.getLastError(RUNTIME);
    }

    /**
     * Allocates memory with mmap(2) and returns its address. Untouched pages use no memory, and {@link #unmap} returns all of it
     * to the system, which free(3) may not.
     */
    public static long map(long bytes) {
        long address = FUNCTIONS
                .mmap(null, bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0)
                .address();
        requireDone("mmap", address == -1 ? -1 : 0);
        return address;
    }

    /** Releases the pages of mapped memory, which stays usable and reads as zero. */
    public static void clear(long address, long bytes) {
        requireDone("madvise", FUNCTIONS.madvise(address, bytes, MADV_DONTNEED));
    }

    /** Unmaps memory from {@link #map}. */
    public static void unmap(long address, long bytes) {
        requireDone("munmap", FUNCTIONS.munmap(address, bytes));
    }

    private static void requireDone(String call, int result) {
        if (result != 0) {
            throw new IllegalStateException(call + ": errno " + LastError.getLastError(RUNTIME));
        }
    }

    /** Returns freed memory that malloc(3) has kept to the system. */
    public static void trimMemory() {
        var _ = FUNCTIONS.malloc_trim(0);
    }

    /** Native function names; public because the generated implementation is in another class loader. */
    public interface Functions {
        int geteuid();

        int getpagesize();

        int memfd_create(String name, int flags);

        int umount2(String path, int flags);

        int mount(String source, String directory, @Nullable String type, long flags, @Nullable Pointer data);

        int open(String path, int flags);

        int ioctl(int descriptor, long request, int[] argument);

        int dup(int descriptor);

        int dup2(int descriptor, int as);

        int close(int descriptor);

        long syscall(long number, long first, long second, long third);

        long read(int descriptor, long address, long length);

        long write(int descriptor, long address, long length);

        /** The signature uses pointers, because jffi 1.3 passes six integer arguments incorrectly. */
        Pointer mmap(@Nullable Pointer address, long length, int protection, int flags, int descriptor, long offset);

        int munmap(long address, long length);

        int madvise(long address, long length, int advice);

        int malloc_trim(long keptBytes);
    }
}
